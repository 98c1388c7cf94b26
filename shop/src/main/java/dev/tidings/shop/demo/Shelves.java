package dev.tidings.shop.demo;

import java.util.List;

/** The products that the demo offers. */
final class Shelves {

    static final List<Product> PRODUCTS = List.of(
            new Product("tea-darjeeling", 1290),
            new Product("tea-sencha", 990),
            new Product("coffee-sidamo", 1450),
            new Product("teapot", 3900),
            new Product("mug", 850));

    static final int FULL = 100;
    private static final int LOW = 10;

    /** @param unitPrice in cents */
    record Product(String id, long unitPrice) {}

    private Shelves() {}

    /** Adds the products that are missing, and refills those that are sold out. Kept stocks and prices stay. */
    static void fill(ShopClient shop) throws InterruptedException {
        for (var product : PRODUCTS) {
            var found = shop.productOrProblem(product.id());
            var kept = found.json();
            if (found.status() == 404) shop.stock(product.id(), FULL, product.unitPrice(), LOW);
            else if (found.status() == 200 && kept.path("available").asInt() == 0)
                shop.stock(
                        product.id(),
                        kept.path("onHand").asInt() + FULL,
                        kept.path("unitPrice").asLong(),
                        kept.path("lowAt").asInt());
        }
    }
}
