defaults:
  tag: staff
  pool: none

operations:
  getAnyOrder:
    route: GET /api/v1/admin/orders/{id}
    summary: Get any order
    description: Passenger names are masked. The access is audited.
    permission: {zh: 查看任何订单, en: View any order, roles: [clerk, support, finance, auditor]}
    priority: money
    audit: status_only
    parameters: [OrderId]
    responses:
      200: {description: "Names as the buyer sees them, documents masked.", schema: Order}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  getPassengers:
    route: GET /api/v1/admin/orders/{id}/passengers
    summary: Get an order's passengers, unmasked
    permission: {zh: 查看乘车人姓名和证件, en: View passengers' names and documents, roles: [support]}
    priority: money
    audit: status_only
    pool: readers
    queuePriority: order_read
    parameters: [OrderId, OrderScope]
    responses:
      200: {description: The access is written to the audit log., schema: Passengers}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  waiveFee:
    route: POST /api/v1/admin/orders/{id}/refunds
    summary: Refund tickets without a fee
    description: Overrides the tickets' rules, until a day after the run. The buyer is notified, and the journal records who did it and why.
    permission: {zh: 免费退票, en: Refund without a fee, roles: [support]}
    priority: money
    audit: status_only
    parameters: [OrderId, IdempotencyKey]
    body: Waiver
    responses:
      200:
        description: The order.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  searchOrders:
    route: POST /api/v1/admin/order-searches
    summary: Search orders
    description: Finds orders by reference, order id, ticket number, payment id, barcode, passenger name, document number, email, phone or
      username. Only whole values match. It is a POST so that the text stays out of URLs. The audit log records the references that were
      found, and never the text.
    permission: {zh: 搜索订单, en: Search orders, roles: [clerk, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    askedAgain: same
    body: OrderSearch
    responses:
      200: {description: "The matching orders, newest first. Passenger names are masked.", schema: OrderSearchResult}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  searchTrains:
    route: POST /api/v1/admin/train-searches
    summary: Search trains by number
    description: Up to five train numbers of the timetable in force that begin with the text, shortest first. It is a POST because the console's
      search box sends whatever is typed, which may be personal data.
    permission: {zh: 搜索班次, en: Search services by number, roles: [dispatcher, clerk, gate, support, finance, auditor]}
    priority: order_read
    audit: without_bodies
    pool: console
    askedAgain: same
    body: TrainSearch
    responses:
      200: {description: The matching trains., schema: TrainSearchResult}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listAnyOrders:
    route: GET /api/v1/admin/orders
    summary: List all orders
    description: The filters combine. The audit log records the references that were shown.
    permission: {zh: 查看全部订单列表, en: List all orders, roles: [clerk, support, finance, auditor]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters:
      - name: status
        in: query
        required: false
        description: One order status, or several separated by commas.
        schema: {type: string, x-empty: absent}
      - {name: channel, in: query, required: false, description: Where the order was sold., schema: {$ref: OrderChannel, x-empty: absent}}
      - name: departure
        in: query
        required: false
        description: Orders that have or had a ticket for this departure, or waited for one.
        schema: {type: string, x-empty: absent}
      - {name: customer, in: query, required: false, description: A `customer_id`., schema: {type: string, x-empty: absent}}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the previous page, with the same filters and sort."
        schema: {type: string, x-empty: absent}
      - name: limit
        in: query
        required: false
        description: The page size.
        schema: {type: integer, minimum: 1, maximum: 100, default: 50}
      - name: sort
        in: query
        required: false
        description: A leading `-` sorts downwards.
        schema: {type: string, enum: [created_at, -created_at, total, -total], default: -created_at, x-empty: absent}
      - name: from
        in: query
        required: false
        description: The first day of sale, in the operator's time zone.
        schema: {type: string, format: date, x-empty: absent}
      - name: until
        in: query
        required: false
        description: The last day of sale, inclusive.
        schema: {type: string, format: date, x-empty: absent}
    responses:
      200: {description: A page of orders. Passenger names are masked., schema: StaffOrdersPage}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  getOrderTimeline:
    route: GET /api/v1/admin/orders/{id}/timeline
    summary: Get the timeline of an order
    description: What happened to the order, oldest first, with its channel and customer. Of a very long timeline, the last 500 entries. The
      access is audited.
    permission: {zh: 查看订单动态, en: See the timeline of an order, roles: [clerk, support, finance, auditor]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [OrderId, OrderScope]
    responses:
      200: {description: The timeline., schema: OrderTimeline}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listOrderNotes:
    route: GET /api/v1/admin/orders/{id}/notes
    summary: List the notes on an order
    description: Notes are encrypted, and are deleted when the customer is erased. The access is audited.
    permission: {zh: 查看订单备注, en: Read order notes, roles: [clerk, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [OrderId, OrderScope]
    responses:
      200: {description: "The notes, oldest first.", schema: OrderNotes}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addOrderNote:
    route: POST /api/v1/admin/orders/{id}/notes
    summary: Add a note to an order
    description: An order has at most 200 notes. The text is not written to the audit log.
    permission: {zh: 添加订单备注, en: Add order notes, roles: [clerk, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [OrderId, IdempotencyKey]
    body: NewOrderNote
    responses:
      201: {description: The note., schema: OrderNote}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  deleteOrderNote:
    route: DELETE /api/v1/admin/orders/{id}/notes/{n}
    summary: Delete a note on an order
    description: The note cannot be restored.
    permission: {zh: 删除订单备注, en: Delete order notes, roles: [support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters:
      - OrderId
      - {name: n, in: path, required: true, description: A `note_id`., schema: {type: integer, minimum: 1}}
    responses:
      204: {description: It is deleted.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  resendConfirmation:
    route: POST /api/v1/admin/orders/{id}/confirmations
    summary: Resend the confirmation email
    description: "Sends it to the customer's confirmed address, with the booking's valid tickets as a PDF. At most five times in 24 hours for one
      order. Refusals: `no_valid_tickets`, `email_not_configured`, `no_email_address`, `too_many_resends`."
    permission: {zh: 重发确认邮件, en: Resend the confirmation email, roles: [clerk, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [OrderId, IdempotencyKey]
    responses:
      204: {description: The email is queued.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  Waiver:
    type: object
    required: [reason]
    properties:
      reason:
        type: string
        enum:
          [
            connection_broken,
            death,
            equipment_failure,
            payment_failure,
            sales_staff_error,
            stop_not_served,
            strike,
            technical_failure,
            ticket_not_used,
            inability_to_travel,
            disruption,
            medical_condition,
            delay_compensation,
            other
          ]
        description: Kept with the refund.
      ticket_ids:
        type: array
        items: {type: string, x-empty: allowed}
        maxItems: 64
        description: "Tickets of this order; left out or empty: all that are left."
    additionalProperties: false

  Passengers:
    type: object
    required: [passengers]
    properties:
      passengers:
        type: array
        items:
          type: object
          required: [ticket_id, name, document_type, document_number]
          properties:
            ticket_id: {type: string, description: "For the holder of a pass, the order's id."}
            name: {type: string, description: Empty when erased.}
            document_type: {oneOf: [{$ref: DocumentType}, {type: "null"}]}
            document_number: {type: string}

  StaffMember:
    type: object
    required: [account_id, username]
    properties:
      account_id: {type: string}
      username: {type: string, description: Empty if the account was erased.}

  OrderSearch:
    type: object
    additionalProperties: false
    required: [q]
    properties:
      q:
        type: string
        description: The text as it was typed or scanned; a binary barcode in base64url.
        minLength: 1
        maxLength: 2048
        x-max-bytes: 2048  # a railway barcode in base64url fits
      limit: {type: integer, minimum: 1, maximum: 50, description: 50 unless given.}
      scope:
        type: string
        enum: [order, booking]
        description: With `booking`, each booking that has a match is listed once, as its latest order with valid tickets, or else its latest paid one.

  OrderSearchResult:
    type: object
    required: [orders, truncated, up_to_date]
    properties:
      orders: {type: array, items: {$ref: Order}}
      truncated: {type: boolean, description: More orders may match.}
      up_to_date:
        type: boolean
        description: "False while the index is catching up, as after an upgrade: orders or recent changes may be missing."

  StaffOrdersPage:
    type: object
    required: [orders, next_cursor, up_to_date]
    properties:
      orders: {type: array, items: {$ref: Order}}
      next_cursor: {type: [string, "null"]}
      up_to_date:
        type: boolean
        description: "False while the index is catching up, as after an upgrade: orders or recent changes may be missing."

  OrderTimeline:
    type: object
    required: [channel, customer, entries, up_to_date]
    properties:
      channel: {description: Null until the index has the order., oneOf: [{$ref: OrderChannel}, {type: "null"}]}
      customer: {description: Null if the account was erased., oneOf: [{$ref: OrderCustomer}, {type: "null"}]}
      entries: {type: array, items: {$ref: OrderTimelineEntry}}
      up_to_date:
        type: boolean
        description: "False while the index is catching up, as after an upgrade: orders or recent changes may be missing."

  OrderTimelineEntry:
    type: object
    required: [reference, at, kind, staff]
    properties:
      reference: {$ref: OrderReference, description: Of the order that it happened to.}
      at: {type: string, format: date-time}
      kind:
        type: string
        description: Later releases may add kinds.
        enum:
          [
            held,
            waitlisted,
            payment_started,
            payment_abandoned,
            late_payment,
            paid,
            granted,
            cancelled,
            expired,
            refunded,
            changed,
            change_completed,
            checked_in,
            check_in_undone,
            delayed,
            schedule_changed,
            platform_changed,
            connection_missed,
            reseated,
            payout,
            payout_failed,
            external_refund,
            dispute_opened,
            dispute_lost,
            reversal_cancelled,
            confirmation_resent,
            not_running,
            running_again,
            card_ordered,
            card_refunded,
            voucher_redeemed,
            discount_returned,
            voided,
            fee_returned,
            extras_requested,
            extras_changed,
            extras_completed
          ]
      staff:
        description: The staff member who did it. Null for the customer, a payment provider or the server.
        oneOf: [{$ref: StaffMember}, {type: "null"}]
      amount:
        $ref: Money
        description: The total of `held`, the deposit of `waitlisted`, what was paid, or what goes back. Left out if zero.
      fee: {$ref: Money}
      method: {type: string, enum: [sandbox, alipay, wechat_pay, stripe, counter, balance, voucher]}
      other_order:
        type: object
        description: The other order of a change, or the one that a late payment bought instead.
        required: [order_id, reference]
        properties:
          order_id: {type: string}
          reference: {$ref: OrderReference}
      ticket_ids: {type: array, items: {type: string}}
      cause: {type: string, enum: [waived, disruption]}
      reason:
        type: string
        description: Why the fee was waived or given back.
        enum:
          [
            connection_broken,
            death,
            equipment_failure,
            payment_failure,
            sales_staff_error,
            stop_not_served,
            strike,
            technical_failure,
            ticket_not_used,
            inability_to_travel,
            disruption,
            medical_condition,
            delay_compensation,
            other
          ]
      delay_seconds: {type: integer}

  NewOrderNote:
    type: object
    additionalProperties: false
    required: [text]
    properties:
      text: {type: string, minLength: 1, maxLength: 2000, x-unchecked: [maxLength]}

  OrderNote:
    type: object
    required: [note_id, order_id, at, staff, text]
    properties:
      note_id: {type: integer}
      order_id: {type: string}
      at: {type: string, format: date-time}
      staff: {$ref: StaffMember}
      text: {type: string, description: Empty if the stored note is damaged.}

  OrderNotes:
    type: object
    required: [notes]
    properties:
      notes: {type: array, items: {$ref: OrderNote}}

  TrainSearch:
    type: object
    additionalProperties: false
    required: [q]
    properties:
      q: {type: string, minLength: 1, maxLength: 2048, x-max-bytes: 2048}

  TrainSearchResult:
    type: object
    required: [trains]
    properties:
      trains:
        type: array
        items:
          type: object
          required: [number, from, to]
          properties:
            number: {type: string}
            from: {$ref: StationRef}
            to: {$ref: StationRef}
