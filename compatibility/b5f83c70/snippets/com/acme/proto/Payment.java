package com.acme.proto;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Stands in for the class that Protobuf generates. */
public record Payment(String getAccount) {

    public static Payment parseFrom(byte[] bytes) {
        return new Payment(new String(bytes, UTF_8));
    }

    public byte[] toByteArray() {
        return getAccount.getBytes(UTF_8);
    }
}
