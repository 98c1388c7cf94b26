@import dev.tidings.operations.job.Job
@param Job job
!{var named = job.queues().subList(0, Math.min(5, job.queues().size()));}@for(int i = 0; i < named.size(); i++)${i == 0 ? "" : ", "}<code>${named.get(i)}</code>@endfor${named.size() < job.queues().size() ? " and more queues" : ""}