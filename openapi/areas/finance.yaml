defaults:
  tag: staff
  priority: money
  pool: none

operations:
  takeCash:
    route: POST /api/v1/admin/orders/{id}/payments
    summary: Take payment for an order at a counter
    description: "`method` is `counter`, and `device` is refused. Not for the clerk's own orders. A clerk without an open shift gets an automatic one."
    permission: {zh: 窗口收款, en: Take payment for an order, roles: [clerk]}
    audit: status_only
    pool: counter
    parameters: [OrderId, IdempotencyKey]
    body: CounterPayment
    responses:
      200:
        description: The order, paid.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getAnyBalance:
    route: GET /api/v1/admin/balances/{name}
    summary: Get an account's balance
    permission: {zh: 查看任何余额, en: View any customer's balance, roles: [clerk, support, finance, auditor]}
    pool: readers
    queuePriority: order_read
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    responses:
      200: {description: The balance., schema: Balance}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  setBalance:
    route: PUT /api/v1/admin/balances/{name}
    summary: Top up or pay out an account's balance
    description: "Refused with `quote_outdated` if the balance has changed since it was read. Not allowed for the caller's own account.
      Above the caller's daily limit: `approval_required`."
    permission: {zh: 调整余额, en: Change a customer's balance, roles: [finance]}
    audit: with_response
    pool: signers
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body:
      required: true
      schema:
        type: object
        required: [balance, was]
        properties:
          balance: {type: integer, format: int64, minimum: 0, maximum: 100000000000, description: "The new balance, in minor units."}
          was: {type: integer, format: int64, minimum: 0, maximum: 100000000000, description: The balance that you read.}
        additionalProperties: false
    responses:
      200: {description: The balance as it is now., schema: Balance}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listPayouts:
    route: GET /api/v1/admin/payouts
    summary: List refunds that are due
    description: Refunds are retried automatically until the provider accepts them; counter refunds wait for staff. A page may be empty although
      another follows.
    permission: {zh: 查看待退款项, en: List refunds due and disputes, roles: [support, finance, auditor]}
    parameters:
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string}
      - name: reversals_cursor
        in: query
        required: false
        description: "`next_reversals_cursor` of the page before."
        schema: {type: string}
    responses:
      200: {description: A page of them., schema: Payouts}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  retryPayout:
    route: POST /api/v1/admin/payouts/{id}/retry
    summary: Retry a refund now
    permission: {zh: 重试退款, en: Retry a refund, roles: [support, finance]}
    audit: with_response
    askedAgain: another
    parameters: [PayoutId]
    responses:
      204: {description: It is tried within seconds.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  settlePayout:
    route: POST /api/v1/admin/payouts/{id}/settle
    summary: Record a manual refund
    description: The refund is no longer sent to the provider. Repeating the request has no effect. Refused while the provider has the refund
      (`refund_under_way`) or may have it (`refund_outcome_unknown`), while it waits for a dispute or an earlier refund
      (`refund_held`), and for an order of the caller (`own_order`). It counts towards the daily limit of cash transfers.
    permission: {zh: 登记人工退款, en: Record a manual refund, roles: [finance]}
    pool: console
    audit: with_response
    askedAgain: same
    parameters: [PayoutId]
    body:
      required: true
      schema:
        type: object
        required: [reference]
        properties:
          reference: {type: string, x-max-bytes: 64, minLength: 1, maxLength: 64, description: Of the receipt or the transfer.}
          checked_at_provider:
            type: boolean
            description: The caller has seen in the provider's dashboard that it has no such refund. Needed while `provider_state` is `unknown`.
        additionalProperties: false
    responses:
      204: {description: The refund is settled.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getClosedDays:
    route: GET /api/v1/admin/closed-days
    summary: List the ledger's daily closing balances, latest first
    description: "Double entry: each day's balances sum to zero. Days without transactions are left out."
    permission: {zh: 查看日结账目, en: View daily accounts, roles: [finance, auditor]}
    pool: readers
    queuePriority: order_read
    queryName: ClosedDaysQuery
    parameters: &closed_days
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string, format: date}
      - name: limit
        in: query
        required: false
        description: The maximum number of days.
        schema: {type: integer, minimum: 1, maximum: 366, default: 31}
      - name: agency_funds
        in: query
        required: false
        description: "`true` moves fares that were charged to agencies and resellers from `counter` to `agency_funds`, so that `counter` is cash."
        schema: {type: boolean, default: false}
    responses:
      200: {description: A page of them., schema: ClosedDays}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  getClosedDaysCsv:
    route: GET /api/v1/admin/closed-days.csv
    summary: Export the daily closing balances as CSV
    permission: {zh: 导出日结账目, en: Export daily accounts, roles: [finance, auditor]}
    pool: readers
    queuePriority: order_read
    queryName: ClosedDaysQuery
    parameters: *closed_days
    responses:
      200:
        description: With a header line; amounts in minor units.
        content: {text/csv: {schema: {type: string}}}
        headers:
          Next-Cursor:
            description: "Present when there are earlier days: the `cursor` of the next page."
            schema: {type: string}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

schemas:
  ClosedDays:
    type: object
    required: [days, next_cursor]
    properties:
      days:
        type: array
        items:
          type: object
          required: [day, books]
          properties:
            day: {type: string, format: date}
            books:
              type: array
              items:
                type: object
                required: [account, balance, change]
                properties:
                  account:
                    type: string
                    enum: [sandbox, customer_funds, revenue, fees, alipay, wechat_pay, stripe, counter, balances, payouts, reversals, vouchers, goodwill, counter_tenders, opening_balances, agency_funds]
                  balance: {$ref: Money}
                  change: {$ref: Money}
      next_cursor: {type: [string, "null"]}

  Payout:
    type: object
    required: [payout_id, order_id, method, total, since, trouble, provider_state]
    properties:
      payout_id: {type: string}
      order_id: {type: string}
      method: {$ref: PaymentMethod}
      total: {$ref: Money, description: Without what the buyer already has from a lost dispute or a refund at the provider.}
      since: {type: string, format: date-time}
      provider_state:
        oneOf: [{type: string, enum: [unknown, under_way, refused, held]}, {type: "null"}]
        description: "By the provider's last answer: it may have the refund, it has it, or it has none that it could still pay. `held` waits for a dispute or an earlier refund. Null at the counter."
      tender: {$ref: Tender, description: Of a counter payment that was not in cash.}
      booking_reference: {type: string}
      trouble:
        type: [object, "null"]
        description: Why it has not been paid out.
        required: [since, next_try_at, tries, said]
        properties:
          since: {type: string, format: date-time}
          next_try_at: {type: string, format: date-time}
          tries: {type: integer}
          said: {type: string, description: "By the provider, where it said something."}

  Payouts:
    type: object
    required: [payouts, next_cursor, reversals, next_reversals_cursor]
    properties:
      payouts: {type: array, items: {$ref: Payout}}
      next_cursor: {type: [string, "null"]}
      reversals: {type: array, description: Latest change first., items: {$ref: Reversal}}
      next_reversals_cursor: {type: [string, "null"]}

  Reversal:
    type: object
    description: A failed refund, a refund made in the provider's dashboard, or a dispute.
    required: [reference, kind, status, reason, payment_id, order_id, method, total, updated_at]
    properties:
      reference: {type: string, description: The provider's id of the refund or dispute.}
      kind: {type: string, enum: [failed_refund, external_refund, dispute]}
      status:
        type: string
        enum: [inquiry, open, completed, cancelled]
        description: "`inquiry`: no money has moved. `open`: the provider holds it. `completed`: the buyer has it. `cancelled`: the merchant has it."
      reason: {type: string, description: The provider's code; may be empty.}
      payment_id: {type: string}
      order_id: {type: string}
      method: {$ref: PaymentMethod}
      total: {$ref: Money}
      updated_at: {type: string, format: date-time}
      booking_reference: {type: string}
