@import java.util.List
@param String name
@param String label
@param String value = ""
@param List<String> options
@param String any = "All"
<label class="field"><span>${label}</span><select name="${name}">
  @if(any != null)<option value="">${any}</option>@endif
  @if(value != null && !value.isEmpty() && !options.contains(value))<option value="${value}" selected>${value}</option>@endif
  @for(var option : options)<option value="${option}" selected="${option.equals(value)}">${option}</option>@endfor
</select></label>
