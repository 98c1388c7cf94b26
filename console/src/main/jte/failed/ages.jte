@import dev.tidings.console.web.View
@param View view
@param String event
!{var usual = java.util.List.of("15m", "1h", "1d", "7d");}
@template.ui.select(name = "youngerThan", label = event + " in the last", value = view.query("youngerThan"), options = usual, any = "Any time")
@template.ui.select(name = "olderThan", label = "Older than", value = view.query("olderThan"), options = usual, any = "Any age")
