package com.acme;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.math.BigDecimal;
import java.util.Date;
import java.util.List;
import lombok.AllArgsConstructor;
import lombok.Data;
import lombok.NoArgsConstructor;

@Data
@NoArgsConstructor
@AllArgsConstructor
@JsonNaming(SnakeCaseStrategy.class) // Jackson 3 ignores it, so a wrong mapper loses values
public class Order {
    private String id;
    private Date placedAt;
    private Address shipTo;
    private Address billTo;
    private List<Line> lines;

    @Data
    @NoArgsConstructor
    @AllArgsConstructor
    public static class Address {
        private String city;
        private String floor;
    }

    @Data
    @NoArgsConstructor
    @AllArgsConstructor
    public static class Line {
        private BigDecimal price;
        private Integer discount;
    }
}
