package dev.tidings.internal.background;

/**
 * A connection says that it {@linkplain java.sql.Wrapper#isWrapperFor wraps} this type if its threads run in simulated
 * time. No real deadline applies to its calls: a simulated thread may stand still, or die, within one.
 */
public interface SimulatedTime {}
