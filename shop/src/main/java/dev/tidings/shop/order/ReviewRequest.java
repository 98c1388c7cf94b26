package dev.tidings.shop.order;

import jakarta.validation.constraints.NotNull;

/** A person's decision on a large order. */
record ReviewRequest(@NotNull(message = "is missing") Boolean approved) {}
