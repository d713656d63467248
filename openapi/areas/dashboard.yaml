defaults:
  tag: staff
  priority: money
  pool: console
  queuePriority: order_read

operations:
  getDashboard:
    route: GET /api/v1/admin/dashboard
    summary: Today's sales, the next departures, failures and system health
    description: "Each part is present only if the caller may see the list behind it. It is meant to be polled: the audit log gets one entry an
      hour for each caller and address."
    permission: {zh: 查看仪表盘, en: View the dashboard, roles: [dispatcher, support, finance, auditor, technician]}
    audit: by_handler
    responses:
      200: {description: The parts that the caller may see., schema: Dashboard}
    errors: [Unauthenticated, Forbidden, Unavailable]

  listFeatures:
    route: GET /api/v1/admin/features
    summary: The optional features that the operator uses
    description: The console's sidebar keeps the pages of the others under "More".
    permission: {zh: 查看在用的功能, en: See which features are in use, roles: [dispatcher, support, finance, auditor, technician]}
    responses:
      200: {description: Derived from the catalog and the stored data., schema: Features}
    errors: [Unauthenticated, Forbidden, Unavailable]

  listFailedPayments:
    route: GET /api/v1/admin/failed-payments
    summary: Payments that ended without money, and those without a result
    permission: {zh: 查看失败的支付, en: List failed payments, roles: [support, finance, auditor]}
    audit: status_only
    parameters:
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string}
      - name: limit
        in: query
        required: false
        description: Payments on a page.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    responses:
      200: {description: A page of them., schema: FailedPayments}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

schemas:
  Features:
    type: object
    required: [used]
    properties:
      used:
        type: array
        items: {type: string, enum: [calendars, cluster, diagram, gate, products, promo_codes, quotas, vehicles, vouchers, waiting_rooms]}

  BoundedCount:
    type: object
    required: [count, more]
    properties:
      count: {type: integer, maximum: 100}
      more: {type: boolean, description: "Counting stopped early, so there may be more."}

  DashboardSales:
    type: object
    required: [date, until, tickets, orders, refunded_tickets, revenue, refunded, hours]
    properties:
      date: {type: string, format: date}
      until:
        type: string
        format: date-time
        description: "The sums count sales before this time: the end of the current quarter hour, on that day."
      tickets: {type: integer, description: "As in the sales report, like the other sums."}
      orders: {type: integer}
      refunded_tickets: {type: integer}
      revenue: {$ref: Money}
      refunded: {$ref: Money}
      hours:
        type: array
        items:
          type: object
          required: [tickets, revenue]
          properties:
            tickets: {type: integer}
            revenue: {type: integer, description: In minor units.}
        description: The whole day by the hour of the operator's clock, 0 to 23.

  HealthCheck:
    type: object
    required: [name, level, label_zh, label_en, text_zh, text_en]
    properties:
      name: {type: string, description: "Stable, such as `disk` or `backup`."}
      level: {type: string, enum: [ok, notice, warning, critical], description: Administrators get an alert for the last two.}
      label_zh: {type: string}
      label_en: {type: string}
      text_zh: {type: string}
      text_en: {type: string}
      page: {type: string, description: "The console's page for it, below `/console`."}

  DashboardHealth:
    type: object
    description: Needs `listJobs`.
    required: [journal, order_store, reporting_store, disk, failed_jobs, backup, damaged_stores, checks, clock]
    properties:
      checks: {type: array, items: {$ref: HealthCheck}, description: Those of the features in use.}
      journal:
        type: object
        required: [position, storage_full, commands_waiting, failed_snapshots]
        properties:
          position: {type: integer, description: The last durable row.}
          storage_full: {type: boolean, description: Nothing can be sold until there is space.}
          commands_waiting: {type: integer}
          failed_snapshots: {type: integer, description: Since the server started.}
      order_store:
        type: object
        description: store.db
        required: [lag_rows, failures, stopped]
        properties:
          lag_rows: {type: integer, description: Journal rows that it does not have yet.}
          failures: {type: integer, description: Failed updates since the server started.}
          stopped: {type: boolean, description: It is not updated again until a restart.}
      reporting_store:
        type: object
        description: sums.db and reporting.db together
        required: [lag_rows, failures]
        properties:
          lag_rows: {type: integer, description: Journal rows that it does not have yet.}
          failures: {type: integer, description: Failed updates since the server started.}
      disk:
        type: [object, "null"]
        description: Of the data folder; null if it cannot be read.
        required: [free_bytes, total_bytes]
        properties:
          free_bytes: {type: integer}
          total_bytes: {type: integer}
      clock: {$ref: ClockState}
      damaged_stores:
        type: array
        items: {type: string}
        description: The files in the data folder in which the server has met damage since it started.
      failed_jobs: {type: array, items: {type: string}, description: The daily jobs whose last run failed.}
      backup:
        type: object
        description: The last run of the daily backup job.
        required: [status, ended_at]
        properties:
          status: {type: string, enum: [not_scheduled, never_ran, done, failed]}
          ended_at: {type: [string, "null"], format: date-time}

  Dashboard:
    type: object
    required: [as_of, up_to_date]
    properties:
      up_to_date: {type: boolean, description: "False: sums.db or reporting.db is behind the journal, and figures may lack the latest sales."}
      as_of: {type: string, format: date-time}
      sales:
        type: object
        description: Needs `getSalesReport`.
        required: [today, last_week]
        properties:
          today: {$ref: DashboardSales}
          last_week: {$ref: DashboardSales}
      departures: {type: array, items: {$ref: BoardDeparture}, description: The next eight. Needs `listDepartures`.}
      load_permille: {type: [integer, "null"], description: "The average load of today's departures, empty ones included; null if none runs. Needs `getSegmentLoadReport`."}
      waitlist:
        type: object
        description: Needs `listDepartures`.
        required: [orders, passengers, departures]
        properties:
          orders: {type: integer, description: Waitlist orders with a paid deposit.}
          passengers: {type: integer}
          departures: {type: array, items: {$ref: BoardDeparture}, description: The five with the most waiting passengers.}
      unsellable: {$ref: Unsellable, x-unchecked: [type], description: Needs `listDrafts`.}
      payments:
        type: object
        description: Needs `listFailedPayments`.
        required: [failed_today, retrying]
        properties:
          failed_today: {$ref: BoundedCount, description: Ended without money.}
          retrying: {$ref: BoundedCount, description: The provider has not given a result.}
      refunds:
        type: object
        description: Needs `listPayouts`.
        required: [due, failing, open_disputes]
        properties:
          due: {$ref: BoundedCount}
          failing: {$ref: BoundedCount, description: Those that the provider rejected or did not answer.}
          open_disputes: {$ref: BoundedCount}
      passenger_calls: {$ref: BoundedCount, description: Needs `listPassengerCalls`.}
      emails:
        type: object
        description: Needs `listLetters`.
        required: [sending, failed, waiting]
        properties:
          sending: {type: boolean, description: A mail server is set.}
          failed: {$ref: BoundedCount, description: In the last 14 days.}
          waiting: {type: integer}
      providers:
        type: object
        description: Needs `listServiceFailures`.
        required: [recent_errors]
        properties:
          recent_errors: {type: integer, description: Entries of `listServiceFailures` that occurred in the last 24 hours.}
      health: {$ref: DashboardHealth}

  FailedPayments:
    type: object
    required: [up_to_date, next_cursor, payments, retrying]
    properties:
      up_to_date: {type: boolean, description: "False: the latest ones may be missing."}
      next_cursor: {type: [string, "null"]}
      payments:
        type: array
        items:
          type: object
          required: [payment_id, order_id, method, total, ended_at]
          properties:
            payment_id: {type: string}
            order_id: {type: string}
            method: {$ref: PaymentMethod}
            total: {$ref: Money}
            ended_at: {type: string, format: date-time}
        description: Declined, abandoned or replaced by another payment; newest first.
      retrying:
        type: array
        items:
          type: object
          required: [payment_id, method, total, attempts, since, next_attempt_at, message]
          properties:
            payment_id: {type: string}
            method: {$ref: PaymentMethod}
            attempts: {type: integer}
            total: {$ref: Money}
            since: {type: string, format: date-time}
            next_attempt_at: {type: string, format: date-time}
            message: {type: string, description: The last error.}
        description: Open payments that the server fails to check with the provider; at most 500, the same on every page.
