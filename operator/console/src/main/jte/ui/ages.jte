@import dev.tidings.console.web.View
@import java.util.List
@param View view
@param String younger = "Younger than"
@param String older = "Older than"
!{var ages = List.of("15m", "1h", "1d", "7d");}
@template.ui.select(name = "youngerThan", label = younger, value = view.query("youngerThan"), options = ages, any = "Any time")
@template.ui.select(name = "olderThan", label = older, value = view.query("olderThan"), options = ages, any = "Any time")
