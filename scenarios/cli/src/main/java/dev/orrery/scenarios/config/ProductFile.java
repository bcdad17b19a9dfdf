package dev.orrery.scenarios.config;

import java.util.List;

/**
 * A file as it is read for a product.
 *
 * @param counts the numbers of pods or services
 * @param isRecognized whether the file has an image or a setting that is specific to the product
 */
record ProductFile(String name, List<Setting> settings, List<Setting> counts, Report report, boolean isRecognized) {

    static ProductFile of(Source source, Product product) {
        Report report = new Report();
        Deployment deployment = new Deployment(source, product, report);
        List<Setting> settings = Dialects.rewrite(product, deployment.settings(), report);
        // Any chart may have a number of replicas, but a member list or bootstrap_expect belongs to one product.
        boolean hasKey = settings.stream()
                .anyMatch(each -> product.key(each)
                        .filter(key -> !key.isCount() || !each.name().matches("(?i).*replica.*"))
                        .isPresent());
        return new ProductFile(source.file(), settings, deployment.counts(), report, hasKey || deployment.isNamed());
    }
}
