# Alerts for services that use Tidings. Each one names a symptom that somebody has to look at.
# The gauge tidings_trouble has a series for each entry of docs/reference/troubles.md, while that trouble lasts.
# Gauges that describe the database come from every instance of a service: max by (...) counts them once.
groups:
  - name: tidings
    rules:
      - alert: TidingsMessagesLate
        expr: max by (job, place, messaging_destination_name) (tidings_oldest_age_seconds{place=~"queue|outbox|scheduled|sagas|projections"}) > 60
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the oldest message in {{ $labels.place }} {{ $labels.messaging_destination_name }} has waited {{ $value | humanizeDuration }}"
          action: "Run tidings doctor. Is a handler slow or stopped, is the broker down, or does it refuse something?"
      - alert: TidingsOverAgeBudget
        expr: max by (job, messaging_destination_name) (tidings_oldest_age_seconds{place=~"queue|retries|blocked"}) > on (job, messaging_destination_name) max by (job, messaging_destination_name) (tidings_age_budget_seconds)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the oldest message of {{ $labels.messaging_destination_name }} has waited {{ $value | humanizeDuration }}, longer than its age budget"
          action: "Run tidings doctor. Is a handler slow or failing, or does a message wait behind a failed one?"
      - alert: TidingsDeadLetters
        # The first gauge counts the newest dead letters, with their reasons. The second one counts the oldest.
        expr: max by (job, messaging_destination_name, reason) (tidings_trouble{code=~"dead-letters|broker-dead-letters"}) or on (job, messaging_destination_name) max by (job, messaging_destination_name) (tidings_pending{place="dead-letters"}) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} dead letters wait in {{ $labels.messaging_destination_name }}{{ with $labels.reason }} ({{ . }}){{ end }}"
          action: "Run tidings dlq list. Replay them when the cause is fixed."
      - alert: TidingsSubjectsBlocked
        expr: max by (job, messaging_destination_name) (tidings_oldest_age_seconds{place="blocked"}) > 600
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: messages of {{ $labels.messaging_destination_name }} wait behind a failed one of their subject"
          action: "Run tidings dlq list --queue {{ $labels.messaging_destination_name }}. Replay or discard the first."
      - alert: TidingsSagaStuck
        expr: max by (job, messaging_destination_name) (tidings_pending{place="stuck-sagas"}) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} sagas {{ $labels.messaging_destination_name }} are stuck, with steps that are not undone"
          action: "Run tidings saga list --status stuck. Fix the cause, then resume or skip the step."
      - alert: TidingsCircuitBreakerOpen
        # A breaker that is open turns half-open for each probe.
        expr: max by (job, messaging_destination_name) (tidings_circuitbreaker_state{state!="closed"}) == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the circuit breaker of {{ $labels.messaging_destination_name }} is open"
          action: "Look at the service that its handler calls. Messages wait in the queue meanwhile."
      - alert: TidingsLanesWithoutOwner
        expr: sum by (job) (tidings_lanes_owned) < 64
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: nobody relays a part of the outbox"
          action: "Is an instance running that reaches both broker and database?"
      - alert: TidingsDisconnected
        expr: tidings_broker_connected == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not connected to the broker"
          action: "Run tidings doctor. Published messages wait in the outbox meanwhile."
      - alert: TidingsSubscriptionAbsent
        expr: max by (job, messaging_destination_name) (max_over_time(tidings_subscription_expected[1d])) unless max by (job, messaging_destination_name) (tidings_subscription_expected) or max by (job, messaging_destination_name) (tidings_trouble{code="queue-unconsumed"})
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: nobody consumes {{ $labels.messaging_destination_name }} any more"
          action: "Start an instance, or read the log of one that runs. If the subscription was removed on purpose, run tidings queues remove and silence this alert for a day."
      - alert: TidingsMessagesHeld
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="rows-held"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the broker refuses {{ $value }} messages {{ $labels.messaging_destination_name }}, or they have no queue"
          action: "Run tidings doctor. It says why. The messages leave when the cause is gone."
      - alert: TidingsMessagesGivenUp
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="rows-given-up"})
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the relay has given up {{ $value }} replies {{ $labels.messaging_destination_name }}"
          action: "Run tidings doctor. Send them again, or delete them."
      - alert: TidingsRetriesStuck
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="retries-stuck"})
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} retries of {{ $labels.messaging_destination_name }} are overdue"
          action: "Run tidings doctor. Is the queue paused, its circuit breaker open, or its consumer gone?"
      - alert: TidingsSagaFailing
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="sagas-failing"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} sagas {{ $labels.messaging_destination_name }} fail again and again"
          action: "Run tidings doctor. It shows the latest error."
      - alert: TidingsSagaVersionMissing
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="saga-version-missing"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} sagas {{ $labels.messaging_destination_name }} need a version that no instance has"
          action: "Run tidings doctor. It names the version. Deploy it again, and keep the saga's queues."
      - alert: TidingsSagaWaitOverdue
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="waits-overdue"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} sagas {{ $labels.messaging_destination_name }} still wait although their time is up"
          action: "Run tidings doctor. Is a queue of the saga paused or slow, or does it have dead letters?"
      - alert: TidingsTickFails
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="tick-fails"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: recurring message {{ $labels.messaging_destination_name }} is not published"
          action: "Run tidings doctor. Remove the cause, and restart before the next tick is due."
      - alert: TidingsTickOverdue
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="tick-overdue"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: nobody publishes recurring message {{ $labels.messaging_destination_name }}"
          action: "Start an instance that has it. If it was removed on purpose, delete its row in the table recurrence."
      - alert: TidingsQueuePaused
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="queue-paused"})
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} is still paused"
          action: "Run tidings subscriptions list. Resume the queue when the reason is gone."
      - alert: TidingsQueueMoving
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="queue-moving"})
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} still waits for its move"
          action: "Run tidings doctor. Finish or undo the deployment."
      - alert: TidingsLeftOver
        expr: max by (job, messaging_destination_name) (tidings_trouble{code=~"queue-left|binding-left"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} has leftovers of an earlier version"
          action: "Run tidings doctor, and tidings queues list."
      - alert: TidingsProjectionParked
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="projection-parked"})
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: projection {{ $labels.messaging_destination_name }} has parked {{ $value }} streams"
          action: "Run tidings events projections. Fix the handler, then retry the streams."
      - alert: TidingsProjectionStopped
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="projection-stopped"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: nobody runs projection {{ $labels.messaging_destination_name }}"
          action: "Start an instance that has it, or run tidings events retire {{ $labels.messaging_destination_name }}."
      - alert: TidingsAppendOpen
        expr: max by (job) (tidings_trouble{code="append-open"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: an open transaction holds events back from all projections"
          action: "Run tidings doctor. It names the process of the transaction."
      - alert: TidingsSnapshotOld
        expr: max by (job) (tidings_trouble{code="snapshot-old"})
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: an old snapshot lets the tables of the queues grow"
          action: "Run tidings doctor. It names the session, the replication slot or the prepared transaction."
      - alert: TidingsReplicasFew
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="replicas-few"})
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: topic {{ $labels.messaging_destination_name }} has too few replicas"
          action: "Run tidings doctor. Is a node of Kafka down, or does the topic have unsafe settings?"
      - alert: TidingsPartitionsChanged
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="partitions-changed"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: topic {{ $labels.messaging_destination_name }} has partitions that Tidings does not use"
          action: "Stop its publishers, wait until all records are read, and run tidings kafka accept-partitions {{ $labels.messaging_destination_name }}."
      - alert: TidingsTopicCompacted
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="topic-compacted"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} reads a compacted topic, so it can miss events"
          action: "Run tidings doctor. Set cleanup.policy=delete, or list the topic in tidings.broker.kafka.compacted-topics."
      - alert: TidingsRetentionNear
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="retention-near"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: Kafka may soon delete unread records of {{ $labels.messaging_destination_name }}"
          action: "Run tidings doctor. Raise the retention of the topic, then let the subscriber catch up."
      - alert: TidingsRecordsLost
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="records-lost"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: unread records of {{ $labels.messaging_destination_name }} are lost"
          action: "Run tidings doctor. Repair the subscriber's data, then run tidings kafka clear-lost {{ $labels.messaging_destination_name }}."
      - alert: TidingsHealingRefused
        expr: max by (job) (tidings_trouble{code="healing-refused"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the broker's rights prevent healing"
          action: "Run tidings doctor, and grant the rights that it names."
      - alert: TidingsQueueShared
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="queue-shared"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a service with another database takes messages from {{ $labels.messaging_destination_name }}"
          action: "Run tidings doctor. It names the other service, and says how to give one of them its own queue."
      - alert: TidingsRiskySetup
        expr: max by (job) (tidings_trouble{code="risky-setup"})
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: its setup can lose values or messages, or change their order"
          action: "Run tidings doctor. It names the setting and the remedy."
      - alert: TidingsHandlersStuck
        expr: max by (job, instance, messaging_destination_name) (tidings_trouble{code="handlers-stuck"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} handlers of {{ $labels.messaging_destination_name }} do not return"
          action: "Search the instance's log for 'handler stuck'. Remove the cause, or restart the instance."
      - alert: TidingsPoolHeld
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="pool-held"})
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: slow handlers of {{ $labels.messaging_destination_name }} keep other queues from the pool"
          action: "Enlarge the pool, or lower the concurrency of this queue. tidings doctor names the queues that wait."
      - alert: TidingsSinkFails
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="sink-fails"})
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} cannot forward its events"
          action: "Run tidings doctor. It shows the sink's failure, and the age of the backlog. No event is lost meanwhile."
      - alert: TidingsBrokerRefuses
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="broker-refuses"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the broker refuses {{ $labels.messaging_destination_name }}"
          action: "Run tidings doctor. It shows the answer of the broker, and the remedy."
      - alert: TidingsBrokerBlocked
        expr: max by (job) (tidings_trouble{code="broker-blocked"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: the broker takes no messages"
          action: "Free memory or disk on the broker. Published messages wait in the outbox meanwhile."
      - alert: TidingsDatabaseSilent
        expr: max by (job, instance) (tidings_trouble{code="database-silent"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} gets no answer from its database"
          action: "Is the database down, or the pool empty? Until it answers, the alerts about stored work are blind."
      - alert: TidingsMessagesMissing
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="messages-missing"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} lacks messages after a restore"
          action: "Open the page Audit of the console, and repair the queue."
      - alert: TidingsChangesLost
        expr: max by (job, messaging_destination_name) (tidings_trouble{code="changes-lost"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.messaging_destination_name }} has got messages that their publisher has lost"
          action: "Open the page Audit of the console. Correct the data by hand, and settle the messages."
      - alert: TidingsJobStalled
        expr: max by (job) (tidings_trouble{code="job-stalled"})
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a bulk replay or discard does not continue"
          action: "Open the page Activity of the console. Continue the job, or cancel it."
