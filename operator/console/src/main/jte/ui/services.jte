@import dev.tidings.console.web.View
@import java.util.List
@param View view
@param List<String> names
@for(int i = 0; i < names.size(); i++)${i == 0 ? "" : ", "}@template.ui.service(view = view, name = names.get(i))@endfor