# Publishes the site of `orrery play --out` on GitHub Pages. Choose "GitHub Actions" as the source in the repository's settings for Pages,
# and start this workflow by hand.
name: site

on: workflow_dispatch

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: site

jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/maven
      - id: pages
        uses: actions/configure-pages@v5
      - name: Test the claims of the articles
        run: mvn -B -ntp -Dquick -Pplay -pl scenarios/extras/play -am -Dorrery.tests=browser -Dtest=ArticlesTest -Dsurefire.failIfNoSpecifiedTests=false test
      - name: Write the site
        run: scenarios/orrery play --out site --url "$ADDRESS"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v3
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v4
