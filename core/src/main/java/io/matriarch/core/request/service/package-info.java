/**
 * Carries each request from frame to reply, across changes of leader. {@code ClientService} is the only public class.
 *
 * <p>Source: CLIENT-4, CLIENT-16 and CLIENT-19. May use all sibling packages.
 */
@NullMarked
package io.matriarch.core.request.service;

import org.jspecify.annotations.NullMarked;
