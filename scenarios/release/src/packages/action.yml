name: Orrery sweep
description: Runs scenarios with many seeds, keeps the failures as an artifact, and explains the first one in a comment.

inputs:
  scenario:
    description: A scenario file, a directory of them, or the name of a bundled scenario.
    required: true
  seeds:
    description: The number of seeds for each scenario, or a range such as 0x0..0xFFFF.
    default: "1000"
  options:
    description: Further options of `orrery sweep`, separated by spaces, such as --hunt --time-limit 10m.
    default: ""
  artifact:
    description: The name of the artifact with the failures. Each use of this action in a workflow needs its own.
    default: orrery-failures
  upload-secrets:
    description: Whether the artifact includes scenarios, shrunk cases and traces. They keep raw environment values, passwords and replayed URLs.
    default: "false"
  archive:
    description: The address of the release's tar.gz, or its path.
    default: "{{release.address}}/orrery-{{release.version}}.tar.gz"
  token:
    description: The token for the comment on a pull request; empty for no comment.
    default: ${{ github.token }}

outputs:
  exit-code:
    description: The exit code of the sweep. The action fails unless it is 0.
    value: ${{ steps.sweep.outputs.exit-code }}

runs:
  using: composite
  steps:
    - name: Install Orrery
      shell: bash
      env:
        ARCHIVE: ${{ inputs.archive }}
      run: |
        copy=$RUNNER_TEMP/orrery.tar.gz
        if [[ $ARCHIVE == *://* ]]; then curl -fsSL --retry 3 -o "$copy" "$ARCHIVE"; else cp "$ARCHIVE" "$copy"; fi
        sum=$(sha256sum <"$copy" 2>/dev/null || shasum -a 256 <"$copy")
        if [[ ${sum%% *} != "{{release.tar.sha256}}" ]]; then
          echo "::error::$ARCHIVE is not the archive of Orrery {{release.version}}: its checksum differs. Use the action and the archive of one release."
          exit 2
        fi
        tar -xzf - -C "$RUNNER_TEMP" <"$copy"
        echo "$RUNNER_TEMP/orrery-{{release.version}}/bin" >>"$GITHUB_PATH"

    - name: Sweep
      id: sweep
      shell: bash
      env:
        SCENARIO: ${{ inputs.scenario }}
        SEEDS: ${{ inputs.seeds }}
        OPTIONS: ${{ inputs.options }}
      run: |
        out=$(mktemp -d "$RUNNER_TEMP/orrery-XXXXXX")
        read -ra options <<<"${OPTIONS//$'\n'/ }"
        code=0
        orrery sweep "$SCENARIO" --seeds "$SEEDS" --out "$out/runs" --save-failures "$out/cases" --junit "$out/junit.xml" \
          ${options[@]+"${options[@]}"} | tee "$out/sweep.txt" || code=$?
        run=$(sed -n 's/^  run  *//p' "$out/sweep.txt" | sed -n 1p)
        if [[ $code != 0 && -n $run ]]; then
          orrery explain "$run" | tee "$out/explanation.txt" || echo "::warning::the failure could not be explained"
        fi
        {
          echo "### Orrery: \`$SCENARIO\` ended with exit code $code"
          for text in "$out/sweep.txt" "$out/explanation.txt"; do
            # A comment may have 65,536 characters.
            [[ ! -s $text ]] || printf '\n````text\n%s\n````\n' "$(head -c 30000 "$text")"
          done
        } | tee -a "$GITHUB_STEP_SUMMARY" >"$out/comment.md"
        printf 'exit-code=%s\nout=%s\n' "$code" "$out" >>"$GITHUB_OUTPUT"

    - name: Remove the files with raw values
      if: steps.sweep.outputs.exit-code != '0'
      shell: bash
      env:
        OUT: ${{ steps.sweep.outputs.out }}
        UPLOAD_SECRETS: ${{ inputs.upload-secrets }}
      # The repository's scenario and the seed reproduce a failure without them.
      run: |
        [[ $UPLOAD_SECRETS == true ]] || find "$OUT" -type f \( -name '*.yaml' -o -name trace.jsonl \) -delete

    - name: Keep the failures
      if: steps.sweep.outputs.exit-code != '0'
      uses: actions/upload-artifact@v4
      with:
        name: ${{ inputs.artifact }}
        path: ${{ steps.sweep.outputs.out }}
        # Orrery updates a downloaded run only if it has its .orrery-files.
        include-hidden-files: true

    - name: Comment
      if: steps.sweep.outputs.exit-code != '0' && inputs.token != '' && github.event.pull_request.number
      shell: bash
      env:
        GH_TOKEN: ${{ inputs.token }}
        PULL_REQUEST: ${{ github.event.pull_request.html_url }}
        OUT: ${{ steps.sweep.outputs.out }}
      run: |
        gh pr comment "$PULL_REQUEST" --body-file "$OUT/comment.md" ||
          echo "::warning::cannot comment; the job needs the permission pull-requests: write, which forks do not get"

    - name: Verdict
      shell: bash
      env:
        CODE: ${{ steps.sweep.outputs.exit-code }}
      run: exit "$CODE"
