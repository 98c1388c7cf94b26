# An OpenRewrite recipe. docs/reference/from-preview-1.md says how to run it.
---
type: specs.openrewrite.org/v1beta/recipe
name: dev.tidings.UpgradeFrom5072611
displayName: Upgrade source that was written for Tidings 5072611
recipeList:
  # The order matters: methods are found by their old types, and a replacement of text discards a file's types.
  - dev.tidings.RenameMethods
  - dev.tidings.MoveTypes
  - dev.tidings.RepairImports
  - dev.tidings.ReplaceText
---
type: specs.openrewrite.org/v1beta/recipe
name: dev.tidings.RenameMethods
displayName: Rename the methods of Tidings
recipeList:
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.Tidings transact(..), newMethodName: inTransaction, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.Tidings compute(..), newMethodName: callInTransaction, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.messaging.Publisher publishAt(..), newMethodName: schedule, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.messaging.Publisher publishAfter(..), newMethodName: schedule, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.messaging.DatabaseOutage unavailableIfSo(..), newMethodName: asUnavailable, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.outbox.OutboxRecord departing(..), newMethodName: pending, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.saga.Sagas ask(..), newMethodName: request, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.saga.SagaStore hear(..), newMethodName: applyRequest, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.unhandled.Claimed suspect(..), newMethodName: suspectedPoison, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.unhandled.Retries hurry(..), newMethodName: retryNow, matchOverrides: true}
  - org.openrewrite.java.ChangeMethodName:
      {methodPattern: tidings.unhandled.Returns hurry(..), newMethodName: retryNow, matchOverrides: true}
---
type: specs.openrewrite.org/v1beta/recipe
name: dev.tidings.MoveTypes
displayName: Move the types of Tidings
recipeList:
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.Relay$Parts, newFullyQualifiedTypeName: dev.tidings.spi.store.OutboxParts}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.Tidings, newFullyQualifiedTypeName: dev.tidings.Tidings}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.TransactionFailedException, newFullyQualifiedTypeName: dev.tidings.TransactionFailedException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.Backoff, newFullyQualifiedTypeName: dev.tidings.Backoff}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.CircuitBreaker, newFullyQualifiedTypeName: dev.tidings.CircuitBreaker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.CircuitOpenException, newFullyQualifiedTypeName: dev.tidings.CircuitOpenException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.CommandHandler, newFullyQualifiedTypeName: dev.tidings.CommandHandler}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.DeadLetterHeaders, newFullyQualifiedTypeName: dev.tidings.deadletter.DeadLetterHeaders}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.MessageHandler, newFullyQualifiedTypeName: dev.tidings.MessageHandler}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.Ordering, newFullyQualifiedTypeName: dev.tidings.Ordering}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.RetryAfter, newFullyQualifiedTypeName: dev.tidings.RetryAfter}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.consumer.Subscription, newFullyQualifiedTypeName: dev.tidings.Subscription}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.embedded.EmbeddedBroker, newFullyQualifiedTypeName: dev.tidings.embedded.EmbeddedBroker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.embedded.EmbeddedDatabase, newFullyQualifiedTypeName: dev.tidings.embedded.EmbeddedDatabase}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.embedded.EmbeddedStartException, newFullyQualifiedTypeName: dev.tidings.embedded.EmbeddedStartException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.inbox.Answers, newFullyQualifiedTypeName: dev.tidings.spi.store.Answers}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.inbox.Inbox, newFullyQualifiedTypeName: dev.tidings.spi.store.Inbox}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.inbox.InboxKey, newFullyQualifiedTypeName: dev.tidings.spi.store.InboxKey}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.inbox.Sighting, newFullyQualifiedTypeName: dev.tidings.spi.store.DeduplicationResult}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.json.CloudEventsJson, newFullyQualifiedTypeName: dev.tidings.json.CloudEventsJson}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.AlreadyScheduledException, newFullyQualifiedTypeName: dev.tidings.AlreadyScheduledException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.AttributeRules, newFullyQualifiedTypeName: dev.tidings.AttributeRules}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Broker, newFullyQualifiedTypeName: dev.tidings.spi.Broker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.BrokerStatus, newFullyQualifiedTypeName: dev.tidings.BrokerStatus}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Command, newFullyQualifiedTypeName: dev.tidings.Command}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.CommandType, newFullyQualifiedTypeName: dev.tidings.CommandType}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.ConfigurationException, newFullyQualifiedTypeName: dev.tidings.ConfigurationException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Correlation, newFullyQualifiedTypeName: dev.tidings.Correlation}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.DatabaseOutage, newFullyQualifiedTypeName: dev.tidings.spi.DatabaseOutage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Delivery, newFullyQualifiedTypeName: dev.tidings.spi.Delivery}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.DepartingMessage, newFullyQualifiedTypeName: dev.tidings.spi.store.PendingMessage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Environment, newFullyQualifiedTypeName: dev.tidings.spi.Environment}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.EventType, newFullyQualifiedTypeName: dev.tidings.EventType}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.HeldMessages, newFullyQualifiedTypeName: dev.tidings.spi.PendingBatch}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.IncomingMessage, newFullyQualifiedTypeName: dev.tidings.spi.IncomingMessage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.InvalidMessageException, newFullyQualifiedTypeName: dev.tidings.spi.InvalidMessageException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Limits, newFullyQualifiedTypeName: dev.tidings.Limits}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Message, newFullyQualifiedTypeName: dev.tidings.Message}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.MessageFormat, newFullyQualifiedTypeName: dev.tidings.spi.MessageFormat}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.MessageProperties, newFullyQualifiedTypeName: dev.tidings.MessageProperties}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.MessageType, newFullyQualifiedTypeName: dev.tidings.spi.MessageType}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.MessageTypes, newFullyQualifiedTypeName: dev.tidings.spi.MessageTypes}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.OutgoingMessage, newFullyQualifiedTypeName: dev.tidings.spi.OutgoingMessage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.PublishOptions, newFullyQualifiedTypeName: dev.tidings.PublishOptions}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.PublishOutcome, newFullyQualifiedTypeName: dev.tidings.spi.PublishOutcome}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Publisher, newFullyQualifiedTypeName: dev.tidings.Publisher}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.ReplyType, newFullyQualifiedTypeName: dev.tidings.ReplyType}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.ScheduledMessage, newFullyQualifiedTypeName: dev.tidings.ScheduledMessage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.StoreException, newFullyQualifiedTypeName: dev.tidings.StoreException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Subject, newFullyQualifiedTypeName: dev.tidings.Subject}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.TidingsException, newFullyQualifiedTypeName: dev.tidings.TidingsException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Topology, newFullyQualifiedTypeName: dev.tidings.spi.Topology}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.TopologyConflictException, newFullyQualifiedTypeName: dev.tidings.TopologyConflictException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Transaction, newFullyQualifiedTypeName: dev.tidings.Transaction}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.Transactions, newFullyQualifiedTypeName: dev.tidings.spi.Transactions}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.UnavailableException, newFullyQualifiedTypeName: dev.tidings.UnavailableException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.messaging.UnroutableException, newFullyQualifiedTypeName: dev.tidings.UnroutableException}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.Lane, newFullyQualifiedTypeName: dev.tidings.spi.store.Lane}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.Lanes, newFullyQualifiedTypeName: dev.tidings.spi.store.Lanes}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.Outbox, newFullyQualifiedTypeName: dev.tidings.spi.store.Outbox}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.OutboxRecord, newFullyQualifiedTypeName: dev.tidings.spi.store.OutboxRecord}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.OutboxRecords, newFullyQualifiedTypeName: dev.tidings.spi.store.OutboxRecords}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.OutboxSignal, newFullyQualifiedTypeName: dev.tidings.spi.store.OutboxSignal}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.OutboxView, newFullyQualifiedTypeName: dev.tidings.spi.store.OutboxView}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.RelaySettings, newFullyQualifiedTypeName: dev.tidings.RelaySettings}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.outbox.Schedule, newFullyQualifiedTypeName: dev.tidings.spi.store.Schedule}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.postgres.Migrations, newFullyQualifiedTypeName: dev.tidings.postgres.Migrations}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.postgres.PostgresStore, newFullyQualifiedTypeName: dev.tidings.postgres.PostgresStore}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.postgres.StoreInspection, newFullyQualifiedTypeName: dev.tidings.postgres.StoreInspection}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.rabbitmq.RabbitBroker, newFullyQualifiedTypeName: dev.tidings.rabbitmq.RabbitBroker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.resilience4j.BreakerSettings, newFullyQualifiedTypeName: dev.tidings.resilience4j.BreakerSettings}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.resilience4j.Resilience4jBreaker, newFullyQualifiedTypeName: dev.tidings.resilience4j.Resilience4jBreaker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.Compensation, newFullyQualifiedTypeName: dev.tidings.saga.Compensation}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.KeptSaga, newFullyQualifiedTypeName: dev.tidings.spi.store.KeptSaga}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.LocalChange, newFullyQualifiedTypeName: dev.tidings.saga.LocalChange}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.Outcome, newFullyQualifiedTypeName: dev.tidings.saga.Outcome}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.Saga, newFullyQualifiedTypeName: dev.tidings.saga.Saga}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.SagaRequest, newFullyQualifiedTypeName: dev.tidings.saga.SagaRequest}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.SagaStatus, newFullyQualifiedTypeName: dev.tidings.saga.SagaStatus}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.SagaStore, newFullyQualifiedTypeName: dev.tidings.spi.store.SagaStore}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.Sagas, newFullyQualifiedTypeName: dev.tidings.saga.Sagas}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.Step, newFullyQualifiedTypeName: dev.tidings.saga.Step}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.StepPhase, newFullyQualifiedTypeName: dev.tidings.saga.StepPhase}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.saga.Steps, newFullyQualifiedTypeName: dev.tidings.saga.Steps}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.spring.Subscribe, newFullyQualifiedTypeName: dev.tidings.spring.Subscribe}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.spring.SubscriptionCustomizer, newFullyQualifiedTypeName: dev.tidings.spring.SubscriptionCustomizer}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.spring.TidingsAutoConfiguration, newFullyQualifiedTypeName: dev.tidings.spring.TidingsAutoConfiguration}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.store.Store, newFullyQualifiedTypeName: dev.tidings.spi.store.Store}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.BrokerContract, newFullyQualifiedTypeName: dev.tidings.testkit.contract.broker.BrokerContract}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.BrokerFixture, newFullyQualifiedTypeName: dev.tidings.testkit.contract.broker.BrokerFixture}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.ForwardingBroker, newFullyQualifiedTypeName: dev.tidings.testkit.ForwardingBroker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.ForwardingDelivery, newFullyQualifiedTypeName: dev.tidings.testkit.ForwardingDelivery}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.FreePort, newFullyQualifiedTypeName: dev.tidings.testkit.rabbit.FreePort}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.InMemoryBroker, newFullyQualifiedTypeName: dev.tidings.testkit.memory.InMemoryBroker}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.InMemoryStore, newFullyQualifiedTypeName: dev.tidings.testkit.memory.InMemoryStore}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.OrderedQueueContract, newFullyQualifiedTypeName: dev.tidings.testkit.contract.broker.OrderedQueueContract}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.RabbitCluster, newFullyQualifiedTypeName: dev.tidings.testkit.rabbit.RabbitCluster}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.RabbitNode, newFullyQualifiedTypeName: dev.tidings.testkit.rabbit.RabbitNode}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.StoreContract, newFullyQualifiedTypeName: dev.tidings.testkit.contract.store.StoreContract}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.StoreFixture, newFullyQualifiedTypeName: dev.tidings.testkit.contract.store.StoreFixture}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.simulation.CrashMatrix, newFullyQualifiedTypeName: dev.tidings.testkit.crash.CrashMatrix}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.simulation.CrashSchedule, newFullyQualifiedTypeName: dev.tidings.testkit.crash.CrashSchedule}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.simulation.Outcome, newFullyQualifiedTypeName: dev.tidings.testkit.crash.CrashOutcome}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.testkit.simulation.TidingsTest, newFullyQualifiedTypeName: dev.tidings.testkit.crash.TidingsTest}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.Claimed, newFullyQualifiedTypeName: dev.tidings.spi.store.Claimed}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.DeadLetter, newFullyQualifiedTypeName: dev.tidings.deadletter.DeadLetter}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.DeadLetterGroup, newFullyQualifiedTypeName: dev.tidings.deadletter.DeadLetterGroup}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.DeadLetterRecords, newFullyQualifiedTypeName: dev.tidings.spi.store.DeadLetterRecords}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.DeadLetters, newFullyQualifiedTypeName: dev.tidings.deadletter.DeadLetters}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.Failure, newFullyQualifiedTypeName: dev.tidings.spi.store.Failure}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.KeptMessage, newFullyQualifiedTypeName: dev.tidings.deadletter.KeptMessage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.LastFailure, newFullyQualifiedTypeName: dev.tidings.deadletter.LastFailure}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.ReplayPace, newFullyQualifiedTypeName: dev.tidings.deadletter.ReplayPace}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.Retries, newFullyQualifiedTypeName: dev.tidings.deadletter.Retries}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.Returns, newFullyQualifiedTypeName: dev.tidings.spi.store.Returns}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.Unhandled, newFullyQualifiedTypeName: dev.tidings.spi.store.Unhandled}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.UnhandledFilter, newFullyQualifiedTypeName: dev.tidings.deadletter.UnhandledFilter}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.UnhandledMessage, newFullyQualifiedTypeName: dev.tidings.spi.store.UnhandledMessage}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.UnhandledMessages, newFullyQualifiedTypeName: dev.tidings.spi.store.UnhandledMessages}
  - org.openrewrite.java.ChangeType:
      {oldFullyQualifiedTypeName: tidings.unhandled.WaitingMessage, newFullyQualifiedTypeName: dev.tidings.deadletter.WaitingMessage}
---
type: specs.openrewrite.org/v1beta/recipe
name: dev.tidings.RepairImports
displayName: Repair the imports that ChangeType leaves behind
recipeList:
  # ChangeType misses the import of a nested type if the file does not name the outer type.
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.consumer(?=\.(?:CircuitBreaker)\.)'
      replace: '$1dev.tidings'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.inbox(?=\.(?:Answers|Inbox)\.)'
      replace: '$1dev.tidings.spi.store'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.messaging(?=\.(?:Broker|InvalidMessageException|MessageFormat|MessageType|PublishOutcome|Topology|Transactions)\.)'
      replace: '$1dev.tidings.spi'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.messaging(?=\.(?:BrokerStatus|EventType)\.)'
      replace: '$1dev.tidings'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.outbox(?=\.(?:Lanes|OutboxRecord|OutboxRecords|OutboxSignal|OutboxView|Schedule)\.)'
      replace: '$1dev.tidings.spi.store'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.saga(?=\.(?:SagaStore)\.)'
      replace: '$1dev.tidings.spi.store'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.testkit(?=\.(?:RabbitNode)\.)'
      replace: '$1dev.tidings.testkit.rabbit'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.testkit\.simulation(?=\.(?:CrashSchedule|TidingsTest)\.)'
      replace: '$1dev.tidings.testkit.crash'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.unhandled(?=\.(?:DeadLetter|DeadLetters|Retries|WaitingMessage)\.)'
      replace: '$1dev.tidings.deadletter'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)tidings\.unhandled(?=\.(?:DeadLetterRecords|Returns)\.)'
      replace: '$1dev.tidings.spi.store'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(import (?:static )?)(?=tidings\.(?:Tidings|(?:embedded|rabbitmq|saga)\.[A-Z]\w+)\.)'
      replace: '$1dev.'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  # A wildcard that is still there is unused.
  - org.openrewrite.text.FindAndReplace:
      find: 'import tidings(?:\.(?:consumer|embedded|inbox|json|messaging|outbox|postgres|rabbitmq|resilience4j|saga|spring|store|testkit|testkit\.simulation|unhandled))?\.\*;\r?\n'
      replace: ''
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
  # ChangeType can write LF before an import in a file with CRLF.
  - org.openrewrite.text.FindAndReplace:
      find: '(?<!\r)\n(?=\s*import (?s:.*?)(\r\n))'
      replace: '$1'
      filePattern: '**/*.java'
      regex: true
      caseSensitive: true
---
type: specs.openrewrite.org/v1beta/recipe
name: dev.tidings.ReplaceText
displayName: Replace the coordinates, logger names and Flyway location of Tidings
recipeList:
  # Coordinates change as text, so the new artifacts need not be installed yet.
  - org.openrewrite.text.FindAndReplace:
      find: '(<groupId>\s*)tidings(?=\s*</groupId>)'
      replace: '$1dev.tidings'
      filePattern: '**/pom.xml'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: '(["''])tidings(?=:tidings-|["''],\s*(?:(?:name|module)\s*[:=]\s*)?["'']tidings-)'
      replace: '$1dev.tidings'
      filePattern: '**/*.gradle;**/*.gradle.kts;**/*.toml'
      regex: true
      caseSensitive: true
  # The location of the migrations on the class path.
  - org.openrewrite.text.FindAndReplace:
      find: '(?<![\w.-]|[\w.-]/)tidings/postgres/migrations'
      replace: 'dev/tidings/postgres/migrations'
      filePattern: '**/*.properties;**/*.yaml;**/*.yml;**/*.xml;**/*.java;**/*.conf;**/*.toml;**/*.gradle;**/*.gradle.kts'
      regex: true
      caseSensitive: true
  # Loggers in Spring Boot, slf4j-simple, Logback and Log4j.
  - org.openrewrite.text.FindAndReplace:
      find: '(logging\.level\.|simpleLogger\.log\.|logger\.\w+\.name *= *|<\w*[lL]ogger\s[^>]*?name=["''])tidings(?![\w-])'
      replace: '$1dev.tidings'
      filePattern: '**/*.properties;**/*.yaml;**/*.yml;**/*.xml'
      regex: true
      caseSensitive: true
  # Keys in the indented lines below "logging:". \G continues after the previous key.
  - org.openrewrite.text.FindAndReplace:
      find: '(?m)((?:^logging(?:\.level)?:|\G(?!\A)).*+(?:\r?\n(?:[ #].*+)?)*?\r?\n +(?:level\.)?["''\[]*)tidings(?![\w-])'
      replace: '$1dev.tidings'
      filePattern: '**/*.yaml;**/*.yml'
      regex: true
      caseSensitive: true
  # Loggers that have also moved.
  - org.openrewrite.text.FindAndReplace:
      find: 'dev\.tidings\.consumer(?:\.Subscription)?(?![\w.])'
      replace: 'dev.tidings.Subscription'
      filePattern: '**/*.properties;**/*.yaml;**/*.yml;**/*.xml'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: 'dev\.tidings\.messaging(?:\.Publisher)?(?![\w.])'
      replace: 'dev.tidings.Publisher'
      filePattern: '**/*.properties;**/*.yaml;**/*.yml;**/*.xml'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: 'dev\.tidings\.inbox(?:\.Inbox)?(?![\w.])'
      replace: 'dev.tidings.spi.store.Inbox'
      filePattern: '**/*.properties;**/*.yaml;**/*.yml;**/*.xml'
      regex: true
      caseSensitive: true
  - org.openrewrite.text.FindAndReplace:
      find: 'dev\.tidings\.(outbox(?:\.Relay)?)(?![\w.])'
      replace: 'dev.tidings.internal.$1'
      filePattern: '**/*.properties;**/*.yaml;**/*.yml;**/*.xml'
      regex: true
      caseSensitive: true
