package dev.tidings.internal.saga;

import dev.tidings.Subscription;
import dev.tidings.internal.consumer.pipeline.QueueKind;

/** A queue of a saga, with the rules by which its consumer works. */
record SagaQueue(Subscription subscription, QueueKind.Rules rules) {}
