package io.matriarch.bench.soak.recipes;

/** A recipe and the number of instances that use it on one path. */
record Deployment(Recipe recipe, int instances) {
    String path() {
        return "/" + recipe + "-" + instances;
    }

    @Override
    public String toString() {
        return recipe + " x" + instances;
    }
}
