package io.matriarch.spring;

import io.matriarch.candidate.Leadership;

/**
 * An application event: an annotated method or an event listener is still running, although its leadership has ended and the time to stop
 * has passed. Another instance leads if the session expires. A listener can halt the process.
 *
 * @param path the path of the election or job
 * @param leadership the leadership that ended
 */
public record OverrunEvent(String path, Leadership leadership) {}
