package io.matriarch.cli.demo;

/** Thrown when a step of the demo fails or times out. The message describes the condition that was not met. */
final class StepFailedException extends Exception {
    private static final long serialVersionUID = 1;

    private final int number;
    private final String title;

    StepFailedException(int number, String title, String missing) {
        super(missing);
        this.number = number;
        this.title = title;
    }

    DemoEvent.StepFailed event() {
        return new DemoEvent.StepFailed(number, title, String.valueOf(getMessage()));
    }
}
