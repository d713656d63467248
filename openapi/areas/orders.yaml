defaults:
  tag: order
  pool: none

operations:
  takePaymentNotice:
    route: POST /api/v1/payment-notices/{name}
    summary: Receive a payment provider's notification
    description: Only notifications with the provider's signature are accepted. Repeats have no effect. The response is in the provider's format.
    access: public
    priority: money
    askedAgain: same
    parameters:
      - {name: name, in: path, required: true, description: "alipay, wechat_pay or stripe.", schema: {type: string}}
    body: {required: true, schema: {type: object}, content: {application/x-www-form-urlencoded: {schema: {type: object}}}}
    responses:
      200: {description: Accepted., content: {text/plain: {schema: {type: string}}}}
    errors: [Unauthenticated, NotFound, BodyTooLarge, Unavailable]

  listNotices:
    route: GET /api/v1/notices
    summary: List notifications about my orders, newest first
    description: Changes that I did not make, such as a cancelled departure or a fulfilled waitlist request. Each is listed once.
    permission: {zh: 查看通知, en: Read own notifications, roles: [customer]}
    priority: order_read
    pool: readers
    parameters:
      - name: cursor
        in: query
        required: false
        description: From the page before.
        schema: {type: integer, minimum: 1, maximum: 2147483647}
      - name: limit
        in: query
        required: false
        description: Notices on a page.
        schema: {type: integer, minimum: 1, maximum: 100, default: 20}
    responses:
      200:
        description: One page.
        content:
          application/json:
            schema: {$ref: Notices}
            example:
              notices:
                - number: 7
                  at: 2026-11-22T06:30:00Z
                  kind: moved
                  order_id: 5f0c0f5a1e7b4c2f9d3a8b6c4e2f1a0b
                  new_order_id: 9a3b1c0d2e4f5a6b7c8d9e0f1a2b3c4d
                  returned: {amount: 0, currency: CNY}
              next_cursor: null
    errors: [Unauthenticated, Unprocessable, Unavailable]

  getStatement:
    route: GET /api/v1/statement
    summary: Get my statement of payments and refunds for a month
    description: A fee is part of what was paid that did not come back. Months are those of the operator's calendar.
    permission: {zh: 查看自己的账单, en: View own statement, roles: [customer]}
    priority: order_read
    pool: readers
    parameters:
      - name: month
        in: query
        required: false
        description: "Left out: this month."
        schema: {type: string, pattern: "^[0-9]{4}-[0-9]{2}$"}
        example: 2026-11
    responses:
      200: {description: The month., schema: Statement}
    errors: [Unauthenticated, Unprocessable, Unavailable]

  getOrder:
    route: GET /api/v1/orders/{id}
    summary: Get one of my orders
    access: guest
    permission: {zh: 查看自己的订单, en: View own order, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    responses:
      200: {description: The order., schema: Order}
    errors: [Unauthenticated, NotFound, Unavailable]

  payOrder:
    route: POST /api/v1/orders/{id}/payments
    summary: Pay for an order
    description: "With `sandbox` and `balance` its tickets are issued at once. With a provider a payment begins (201): the buyer pays there, and
      `GET /payments/{id}` returns its status."
    access: guest
    permission: {zh: 支付订单, en: Pay for an order, roles: [customer]}
    priority: money
    parameters: [OrderId, IdempotencyKey]
    body: NewPayment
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
      201:
        description: The payment, and where the buyer makes it.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Payment
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, ProviderFailed, Unavailable]

  getPayment:
    route: GET /api/v1/payments/{id}
    summary: Get a payment
    access: guest
    permission: {zh: 查看自己的支付, en: View own payment, roles: [customer]}
    priority: money
    parameters:
      - name: id
        in: path
        required: true
        description: A payment_id. Another account's payment looks like one that does not exist.
        schema: {type: string}
    responses:
      200: {description: As it stands., schema: Payment}
    errors: [Unauthenticated, NotFound, Unavailable]

  openWeChatSheet:
    route: POST /api/v1/payments/{id}/wechat-sheet
    summary: Get the parameters for paying inside WeChat
    description: "For a payment begun with the device `wechat`. The code works once, but the sheet can be opened again until `payable_until`.
      Only `GET /payments/{id}` says whether the buyer has paid."
    access: guest
    permission: {zh: 在微信内支付, en: Pay inside WeChat, roles: [customer]}
    priority: money
    askedAgain: same
    parameters:
      - {name: id, in: path, required: true, description: A payment_id of the caller., schema: {type: string}}
    body: WeChatAuthorization
    responses:
      200: {description: The signed parameters., schema: WeChatSheet}
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, ProviderFailed, Unavailable]

  findOwnPaymentMethods:
    route: POST /api/v1/orders/{id}/payment-method-searches
    summary: List the payment methods that I may use for an order
    description: They are the settings' `payment_methods`, except in test mode, where only staff and testers get the test methods.
    access: guest
    permission: {zh: 查看可用的支付方式, en: List own payment methods, roles: [customer]}
    priority: money
    askedAgain: same
    parameters: [OrderId]
    body: Preview
    responses:
      200: {description: Best first., schema: OwnPaymentMethods}
    errors: [BadRequest, Unauthenticated, NotFound, Unprocessable, Unavailable]

  getBalance:
    route: GET /api/v1/balance
    summary: Get my balance
    permission: {zh: 查看自己的余额, en: View own balance, roles: [customer]}
    priority: money
    responses:
      200: {description: It pays for orders with the method `balance`., schema: Balance}
    errors: [Unauthenticated, Unavailable]

  cancelOrder:
    route: POST /api/v1/orders/{id}/cancel
    summary: Cancel an unpaid order
    access: guest
    permission: {zh: 取消订单, en: Cancel an order, roles: [customer]}
    priority: money
    parameters: [OrderId, IdempotencyKey]
    body: {required: false, schema: Empty}
    responses:
      200:
        description: The order, CANCELLED.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  refundTickets:
    route: POST /api/v1/orders/{id}/refunds
    summary: Refund tickets
    description: Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`,
      the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
    access: guest
    permission: {zh: 退票, en: Refund tickets, roles: [customer]}
    priority: money
    parameters: [OrderId, IdempotencyKey]
    body: {required: false, schema: NewRefund}
    responses:
      200:
        description: The order; REFUNDED once every ticket is.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  quoteRefund:
    route: POST /api/v1/orders/{id}/refund-quotes
    summary: Get a refund quote
    description: Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`,
      the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
    access: guest
    permission: {zh: 查询退票费, en: Get a refund quote, roles: [customer]}
    priority: order_read
    askedAgain: same
    parameters: [OrderId]
    body: {required: false, schema: NewRefund}
    responses:
      200: {description: What it costs now., schema: Quote}
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeTickets:
    route: POST /api/v1/orders/{id}/changes
    summary: Change tickets for another journey
    description: Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`,
      the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
    access: guest
    permission: {zh: 改签, en: Change tickets, roles: [customer]}
    priority: money
    parameters: [OrderId, IdempotencyKey, Admission]
    body: NewChange
    responses:
      201:
        description: "The new order: TICKETED, or RESERVED when something is to be paid; the old tickets stay good until it is."
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  quoteChange:
    route: POST /api/v1/orders/{id}/change-quotes
    summary: Get a change quote
    description: Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`,
      the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
    access: guest
    permission: {zh: 查询改签费, en: Get a change quote, roles: [customer]}
    priority: order_read
    askedAgain: same
    parameters: [OrderId]
    body: NewChange
    responses:
      200: {description: What it costs now., schema: Quote}
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  Notice:
    type: object
    required: [number, at, kind, order_id, new_order_id, returned]
    properties:
      number: {type: integer, description: Rises.}
      at: {type: string, format: date-time}
      kind:
        type: string
        enum:
          [
            moved,
            refunded,
            hold_ended,
            waitlist_granted,
            waitlist_ended,
            reseated,
            waived,
            schedule_changed,
            delayed,
            platform_changed,
            connection_missed,
            not_running,
            running_again
          ]
        description: "moved: tickets of a departure that does not run were changed for those of new_order_id. refunded: they were refunded in full.
          hold_ended: an unpaid order on it was cancelled. waitlist_granted: a waiting order has its seats. waitlist_ended: it waited in
          vain, its deposit went back. reseated: other coaches are run, some seats of the order have other numbers. waived: staff gave money
          back without a fee. schedule_changed: a catalog version changed its times, train number or seats. delayed: a train is late, or
          less late than was said. platform_changed: a train has a new platform. connection_missed: one of its trains can no longer be
          reached. not_running: a realtime feed has cancelled one of its trains, or a stop at which it gets on or off; the tickets can be
          changed or refunded without a fee. running_again: the feed has taken that back."
      order_id: {type: string}
      new_order_id: {type: [string, "null"]}
      returned: {$ref: Money}
      delay_minutes: {type: integer, minimum: 0, description: Of `delayed` and `connection_missed`.}
      early_minutes: {type: integer, minimum: 1, description: "Of `delayed`, if the train leaves early."}
      fee_free:
        type: boolean
        const: true
        description: Present if the change gave a right to a refund or change without a fee.

  Notices:
    type: object
    required: [notices, next_cursor]
    properties:
      notices: {type: array, items: {$ref: Notice}}
      next_cursor: {type: [integer, "null"]}

  Statement:
    type: object
    required: [lines, totals, complete]
    properties:
      lines: {type: array, items: {$ref: StatementLine}}
      totals:
        type: array
        description: One of each currency.
        items:
          type: object
          required: [paid, returned, fees]
          properties:
            paid: {$ref: Money}
            returned: {$ref: Money}
            fees: {$ref: Money}
      complete: {type: boolean, description: "false: there were more than 10,000 lines; the latest are left out"}

  StatementLine:
    type: object
    required: [at, order_id, what, method, total]
    properties:
      at: {type: string, format: date-time}
      order_id: {type: string}
      what: {type: string, enum: [paid, returned, fee]}
      method: {type: [string, "null"], description: "Of what was paid: sandbox, alipay, wechat_pay, stripe, counter, balance, voucher. A statement has `on_account` for a charge to a billing account, and leaves it out of `paid`."}
      total: {$ref: Money}

  NewPayment:
    type: object
    required: [method]
    properties:
      method: {$ref: PaymentMethod, x-unchecked: [enum], x-max-bytes: 64}
      device:
        type: string
        enum: [computer, phone, wechat]
        default: computer
        description: "Where the buyer goes on; providers have a code for a computer and a page for a phone. `wechat` is WeChat's built-in browser,
          and needs `wechat_pay` and the setting `wechat_jsapi`. Its page returns to the order's with `payment`, `code` and `state` in the
          query, for `openWeChatSheet`."
      preview: &preview {type: string, maxLength: 128, description: The token of a preview link. It allows test payments in test mode.}
    additionalProperties: false

  Preview:
    type: object
    properties:
      preview: *preview
    additionalProperties: false

  OwnPaymentMethods:
    type: object
    required: [methods]
    properties:
      methods: {type: array, items: {$ref: PaymentMethod}}
    additionalProperties: false

  WeChatAuthorization:
    type: object
    required: [code, state]
    properties:
      code: {type: string, minLength: 1, maxLength: 256}
      state: {type: string, minLength: 1, maxLength: 128}
    additionalProperties: false

  WeChatSheet:
    type: object
    description: The parameters of `getBrandWCPayRequest`, which takes their names in camel case.
    required: [app_id, time_stamp, nonce_str, package, sign_type, pay_sign]
    properties:
      app_id: {type: string}
      time_stamp: {type: string}
      nonce_str: {type: string}
      package: {type: string}
      sign_type: {type: string}
      pay_sign: {type: string}

  NewRefund:
    type: object
    required: []
    properties:
      ticket_ids:
        type: array
        items: {type: string, x-empty: allowed}
        maxItems: 252
        description: "Tickets of this order; left out or empty: all that are left."
      quote:
        type: string
        x-max-bytes: 256
        description: "What the quote for the same body answered: it is done at that cost, or refused."
        maxLength: 256
      as_credit: {type: boolean, description: "The money goes to a voucher, not back to where it came from."}
    additionalProperties: false

  NewChange:
    type: object
    required: [departure_id, from, to, class]
    properties:
      ticket_ids:
        type: array
        items: {type: string, x-empty: allowed}
        maxItems: 252
        description: "Tickets of one leg of this order; left out or empty: all that are left."
      departure_id: {type: string, x-max-bytes: 64, description: From a search., examples: [1042-20261122]}
      from: {type: string, x-max-bytes: 256, description: "Station code (a name is understood, too)."}
      to: {type: string, x-max-bytes: 256, description: "Station code (a name is understood, too)."}
      class: {type: string, x-max-bytes: 64, description: "Class code, e.g. second."}
      seats:
        type: array
        maxItems: 64
        items: {$ref: SeatChoice}
        description: "Named seats, one for each passenger in the order of their tickets; left out: any seats, together when possible."
      quote:
        type: string
        x-max-bytes: 256
        description: "What the quote for the same body answered: it is done at that cost, or refused."
        maxLength: 256
      product: {type: string, x-max-bytes: 64, description: "The new fare. Left out: each ticket's own if it is to be had, or else the default one."}
      without_extras:
        type: array
        items: {type: string, x-max-bytes: 64}
        maxItems: 20
        description: "Codes of extras that do not come along, for example after `extra_sold_out`. They are refunded by their ticket's terms."
    additionalProperties: false

  QuoteLine:
    type: object
    required: [ticket_ids, price, new_price, fee, difference_fee]
    properties:
      ticket_ids: {type: array, items: {type: string}, description: Empty if the passenger only rebooks tickets that a disruption refunded.}
      price: {$ref: Money}
      new_price: {description: Of the ticket instead; null for a refund., oneOf: [{$ref: Money}, {type: "null"}]}
      fee: {$ref: Money}
      difference_fee: {$ref: Money}
      new_product: {$ref: ProductName, description: "The fare of the first new ticket, unless it is the standard fare."}

  Quote:
    type: object
    description: What a refund or a change would cost if it were done now. Nothing is held or promised but the cost.
    required: [order_id, quote, valid_until, fee, to_pay, to_return, tickets]
    properties:
      order_id: {type: string, pattern: "^[0-9a-f]{32}$"}
      quote: {type: string, description: To be sent with the same body to refunds or changes.}
      valid_until: {type: string, format: date-time}
      fee: {$ref: Money}
      to_pay: {$ref: Money}
      to_return: {$ref: Money}
      tickets: {type: array, items: {$ref: QuoteLine}, description: Empty for the refund of a card.}
      promo_code: {type: string, description: The promo code whose discount a change keeps.}
      discount: {$ref: Money, description: That discount. The new prices are after it.}
      lost_discount: {$ref: Money, description: "The part of `fee`, if any, that pays back a return, group, transfer or promo discount on the tickets that stay."}
      returned_discount: {$ref: Money, description: "The part of `to_return`, if any, that an earlier refund or change had charged as `lost_discount` for these tickets."}
      used: {$ref: Money, description: "Of a pass: the part of its price that was used, and is not given back."}
      refunded_to: {type: array, items: {$ref: RefundShare}, description: "Where `to_return` would go, unless it is credit."}
      already_returned: {$ref: Money, description: "The part of `to_return`, if any, that the buyer has from a chargeback or a refund at the provider. It is not sent again."}
    examples:
      - order_id: 0194f7a1c5d2700083b65a1f0c9e4d27
        quote: 0000000000000000000000000000c35a
        valid_until: 2026-11-22T06:31:40+00:00
        fee: {amount: 2750, currency: CNY}
        to_pay: {amount: 0, currency: CNY}
        to_return: {amount: 52550, currency: CNY}
        tickets:
          - ticket_ids: [0194f7a1c5d2700083b65a1f0c9e4d27-1]
            price: {amount: 55300, currency: CNY}
            new_price: null
            fee: {amount: 2750, currency: CNY}
            difference_fee: {amount: 0, currency: CNY}

  Empty:
    type: object
    additionalProperties: false
    maxProperties: 0

  Payment:
    type: object
    required: [payment_id, order_id, method, status, total, due_back, payable_until, way]
    properties:
      payment_id: {type: string}
      order_id:
        type: string
        description: "What it pays for. Of a payment that came late and got the same seats again: the new order."
      method: {$ref: PaymentMethod}
      status:
        type: string
        enum: [open, paid, returned, ended]
        description: "`returned`: the money came too late and goes back. `ended`: nothing was paid."
      total: {$ref: Money}
      due_back: {$ref: Money, description: On its way back to the buyer.}
      payable_until: {type: [string, "null"], format: date-time}
      way:
        type: [object, "null"]
        description: How to pay it; only in the answer that opens it.
        required: [kind, text, svg]
        properties:
          kind: {type: string, enum: [page, qr]}
          text: {type: string, description: "The page's address, or what the QR code says."}
          svg: {type: [string, "null"], description: The QR code as a picture.}

  Balance:
    type: object
    required: [balance]
    properties:
      balance: {$ref: Money}
