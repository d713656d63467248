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
    description: "Overrides the rules of the tickets or the pass, however long ago they were used. The buyer is notified, and the journal
      records who did it and why. Above the caller's daily limit: `approval_required`."
    permission: {zh: 免费退票, en: Refund without a fee, roles: [support]}
    pool: counter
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

  quoteWaiver:
    route: POST /api/v1/admin/orders/{id}/refund-quotes
    summary: Preview a refund without a fee
    description: Changes nothing, and has the refusals of the refund.
    permission: {zh: 试算免费退票, en: Preview a refund without a fee, roles: [support]}
    priority: order_read
    pool: console
    audit: status_only
    askedAgain: same
    parameters: [OrderId]
    body: Waiver
    responses:
      200: {description: What would go back., schema: WaiverQuote}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  searchOrders:
    route: POST /api/v1/admin/order-searches
    summary: Search orders
    description: Finds orders by reference, order id, ticket number, payment id, barcode, passenger name, document number, email, phone or
      username. A name matches by any of its whole words, and the others as a whole.
      It is a POST so that the text stays out of URLs. The audit log records the references that were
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
      - &status
        name: status
        in: query
        required: false
        description: One order status, or several separated by commas.
        schema: {type: string, x-empty: absent}
      - &channel {name: channel, in: query, required: false, description: Where the order was sold., schema: {$ref: OrderChannel, x-empty: absent}}
      - &departure
        name: departure
        in: query
        required: false
        description: Orders that have or had a ticket for this departure, or waited for one.
        schema: {type: string, x-empty: absent}
      - &customer {name: customer, in: query, required: false, description: A `customer_id`., schema: {type: string, x-empty: absent}}
      - &made
        name: made
        in: query
        required: false
        description: "`wrong_clock`: only the orders that were made while the server's clock was last ahead."
        schema: {type: string, enum: [wrong_clock], x-empty: absent}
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
      - &sort
        name: sort
        in: query
        required: false
        description: A leading `-` sorts downwards.
        schema: {type: string, enum: [created_at, -created_at, total, -total], default: -created_at, x-empty: absent}
      - &from
        name: from
        in: query
        required: false
        description: The first day of sale, in the operator's time zone.
        schema: {type: string, format: date, x-empty: absent}
      - &until
        name: until
        in: query
        required: false
        description: The last day of sale, inclusive.
        schema: {type: string, format: date, x-empty: absent}
    responses:
      200: {description: A page of orders. Passenger names are masked., schema: StaffOrdersPage}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  exportOrders:
    route: GET /api/v1/admin/order-export
    summary: Export orders or their tickets
    description: Takes the filters of the order list. Names are masked without the permission `getPassengers`, and email addresses are left
      out without `getCustomer`. Refused with `export_too_large` beyond 100,000 orders or 64 MB. The audit log records the filters.
    permission: {zh: 导出订单和车票, en: Export orders and tickets, roles: [finance]}
    priority: order_read
    audit: with_summary
    pool: reports
    parameters:
      - *status
      - *channel
      - *departure
      - *customer
      - *made
      - *sort
      - *from
      - *until
      - {name: rows, in: query, required: false, description: What a row is., schema: {type: string, enum: [orders, tickets], default: orders}}
      - {name: format, in: query, required: true, description: The file format., schema: {type: string, enum: [csv, xlsx]}}
      - {name: lang, in: query, required: false, description: The language of the headings., schema: {type: string, enum: [zh, en], description: "Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."}}
    responses:
      200:
        description: The spreadsheet.
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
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

  correctPassengerName:
    route: PUT /api/v1/admin/orders/{id}/passenger-name
    summary: Correct a passenger's name
    description: "Applies to all tickets of that passenger in this booking, and to no other booking. Refusals: `name_not_correctable`, `own_order`."
    permission: {zh: 更正乘客姓名, en: Correct a passenger's name, roles: [clerk, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [OrderId]
    body: NameCorrection
    responses:
      204: {description: The passenger has this name.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  correctOrderEmail:
    route: PUT /api/v1/admin/orders/{id}/email
    summary: Correct a guest's email address
    description: "Sends the guest's valid tickets to the new address. Links that were sent to the old one stop working. Refusals:
      `email_not_correctable` for a registered account, `email_guards_voucher`, `too_many_attempts`."
    permission: {zh: 更正免注册客户的邮箱, en: Correct a guest's email address, roles: [clerk, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [OrderId]
    body: EmailCorrection
    responses:
      200: {description: The guest has this address., schema: CorrectedEmail}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  listUnreachableBookings:
    route: POST /api/v1/admin/unreachable-bookings
    summary: List the bookings on some departures that get no email or text
    description: Call it when you cancel, shorten, delay or retime departures, before or afterwards, and tell these passengers yourself. It
      covers each booking that has a valid ticket, or lost one because the departure was cancelled or shortened. The access is written to the
      audit log.
    permission: {zh: 查看收不到通知的订单及其电话, en: "See the bookings that cannot be reached, with phone numbers", roles: [dispatcher, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    askedAgain: same
    bodyLimit: 262144
    body: DepartureList
    responses:
      200: {description: In the order of the departures., schema: UnreachableBookings}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listPassengerCalls:
    route: GET /api/v1/admin/passenger-calls
    summary: List the passengers who have not been told of a change to their departure
    description: A booking is listed if its news had nowhere to go, was refused, or has waited for 15 minutes. It leaves the list when the news
      is delivered, staff have called, or the departure has arrived. Buyers who left neither an email address nor a phone number are not listed.
      The access is written to the audit log.
    permission: {zh: 查看待电话通知的乘客, en: "See the passengers to call, with phone numbers", roles: [clerk, dispatcher, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    responses:
      200: {description: The earliest arrival first., schema: PassengerCalls}
    errors: [Unauthenticated, Forbidden, Unavailable]

  endPassengerCall:
    route: DELETE /api/v1/admin/passenger-calls/{id}
    summary: Record that staff have told a booking's passengers
    description: It does nothing if the call has ended, or later news has replaced it.
    permission: {zh: 将乘客标记为已通知, en: Mark passengers as told, roles: [clerk, dispatcher, support]}
    priority: order_read
    audit: with_response
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    responses:
      204: {description: The call is not listed any more.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  previewDepartureMessage:
    route: POST /api/v1/admin/departures/{id}/message-previews
    summary: Preview a message to the passengers of a departure
    description: Counts the recipients, and lists the bookings that cannot be reached. Nothing is sent.
    permission: {zh: 预览发给班次乘客的通知, en: Preview a message to passengers, roles: [dispatcher, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    askedAgain: same
    parameters: [DepartureId]
    body: DepartureMessage
    responses:
      200: {description: The preview., schema: DepartureMessagePreview}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  sendDepartureMessage:
    route: POST /api/v1/admin/departures/{id}/messages
    summary: Write to the passengers of a departure
    description: "Queues one email for each booking that has a valid ticket, or lost one because the departure was cancelled or shortened.
      Repeating an interrupted request with its key reaches the remaining bookings. Refusals: `email_not_configured`, `no_recipients`,
      `too_many_messages`."
    permission: {zh: 向班次乘客发送通知, en: Write to the passengers of a departure, roles: [dispatcher, support]}
    priority: order_read
    audit: without_bodies
    pool: console
    parameters: [DepartureId, IdempotencyKey]
    body: DepartureMessage
    responses:
      200: {description: The emails are queued., schema: SentDepartureMessage}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  NameCorrection:
    type: object
    additionalProperties: false
    required: [ticket_id, name]
    properties:
      ticket_id: {type: string, description: Any ticket of the passenger in this order.}
      name: {type: string, minLength: 1, maxLength: 64, x-unchecked: [maxLength]}

  EmailCorrection:
    type: object
    additionalProperties: false
    required: []
    properties:
      email: {type: string, x-unchecked: [type], description: Required without `phone`.}
      phone: {type: string, maxLength: 32, x-max-bytes: 128, description: "A mobile number in place of `email`, where SMS is set up."}

  CorrectedEmail:
    type: object
    required: [tickets_sent]
    properties:
      tickets_sent: {type: boolean, description: False without a mail server or valid tickets.}

  DepartureMessage:
    type: object
    additionalProperties: false
    required: [text]
    properties:
      text: {type: string, description: Plain text. Each line is a paragraph., minLength: 1, maxLength: 2000, x-unchecked: [maxLength]}

  DepartureMessagePreview:
    type: object
    required: [can_send, bookings, passengers, emails, unreachable]
    properties:
      can_send: {type: boolean, description: A mail server is configured.}
      bookings: {type: integer, description: Those that can be reached.}
      passengers: {type: integer, description: Of those bookings.}
      emails:
        type: array
        description: One example for each language of the recipients.
        items:
          type: object
          required: [language, bookings, subject, paragraphs]
          properties:
            language: {type: string}
            bookings: {type: integer}
            subject: {type: string}
            paragraphs: {type: array, items: {type: string}}
      unreachable: {type: array, items: {$ref: UnreachableBooking}}

  DepartureList:
    type: object
    additionalProperties: false
    required: [departure_ids]
    properties:
      departure_ids: {type: array, minItems: 1, maxItems: 10000, items: {type: string, maxLength: 32}}

  UnreachableBooking:
    type: object
    required: [order_id, reference, departure_id, passengers, reason]
    properties:
      order_id: {type: string}
      reference: {$ref: OrderReference}
      departure_id: {type: string}
      passengers: {type: integer}
      phone: {type: string, description: "The buyer's number in E.164 form, if one is known."}
      reason:
        type: string
        enum: [no_email, no_mail_server, no_sms, bounced, too_long]
        description: "`no_sms`: no SMS provider takes the number. `bounced`: the mail server refuses the address. `too_long`: a message from staff does not fit in a text."

  UnreachableBookings:
    type: object
    required: [bookings, truncated]
    properties:
      bookings: {type: array, items: {$ref: UnreachableBooking}}
      truncated: {type: boolean, description: "There may be more. A request lists at most 500 bookings, and examines at most 20,000."}

  PassengerCall:
    type: object
    required: [call_id, order_id, reference, news, written_at, reason]
    properties:
      call_id: {type: string}
      order_id: {type: string}
      reference: {$ref: OrderReference}
      news: {type: string, enum: [train_cancelled, order_moved, schedule_changed, train_delayed, connection_missed, not_running, running_again]}
      written_at: {type: string, format: date-time}
      phone: {type: string, description: "The buyer's number in E.164 form, if one is known."}
      reason:
        type: string
        enum: [no_email, no_mail_server, no_sms, bounced, undelivered]
        description: "As in `UnreachableBooking`. `undelivered`: the buyer can be written to now, but this news has not arrived."

  PassengerCalls:
    type: object
    required: [departures, truncated]
    properties:
      departures:
        type: array
        items:
          type: object
          x-name: DepartureCalls
          required: [departure, calls]
          properties:
            departure: {$ref: BoardDeparture}
            calls: {type: array, items: {$ref: PassengerCall}}
      truncated: {type: boolean, description: There are more than these 500 calls.}

  SentDepartureMessage:
    type: object
    required: [bookings]
    properties:
      bookings: {type: integer, description: The number of emails.}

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
        maxItems: 252
        description: "Tickets of this order; left out or empty: all that are left."
      amount:
        type: integer
        format: int64
        minimum: 1
        maximum: 1000000000000
        description: "The part of their price that goes back, in minor units; left out: all. The tickets end either way, and the rest counts
          as a fee. More than their price is refused as `refund_exceeds_payment`."
      as_credit: {type: boolean, description: "To the booking's voucher, which only its buyer gets to see."}
    additionalProperties: false

  WaiverQuote:
    type: object
    required: [to_return, refunded_to, pass_fares]
    properties:
      to_return: {$ref: Money}
      refunded_to: {type: array, items: {$ref: RefundShare}, description: Empty for credit.}
      pass_fares: {$ref: Money, description: What the rides are worth that go back to a pass. It counts towards the daily limit too.}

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
      cursor: {type: string, description: "`next_cursor` of the previous page, with the same text."}
      scope:
        type: string
        enum: [order, booking]
        description: With `booking`, each booking that has a match is listed once on a page, as its latest order with valid tickets, or else its latest paid one.

  OrderSearchResult:
    type: object
    required: [orders, truncated, up_to_date]
    properties:
      orders: {type: array, items: {$ref: Order}}
      truncated: {type: boolean, description: More orders may match.}
      next_cursor:
        type: string
        description: Continues with older orders; absent on the last page. With a very common name, a short or empty page may have one.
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
            infant_added,
            name_corrected,
            email_corrected,
            message_sent,
            check_in_refused,
            not_running,
            running_again,
            card_ordered,
            card_refunded,
            voucher_redeemed,
            discount_returned,
            voided,
            fee_returned,
            compensated,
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
      accepted_terms: {type: integer, minimum: 1, description: "The version of the shop's terms that the buyer accepted: see `getTermsVersion`."}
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
      text: {type: string, description: Of `message_sent`.}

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
