defaults:
  tag: staff
  pool: counter

operations:
  quoteCounterOrder:
    route: POST /api/v1/admin/counter/order-quotes
    summary: Quote a counter sale
    description: Takes the body of a sale, and holds nothing. The quote is valid only for the caller.
    permission: {zh: 窗口询价, en: Quote a counter sale, roles: [clerk]}
    priority: hold
    audit: without_bodies
    askedAgain: same
    body: NewCounterOrder
    responses:
      200: {description: What it costs now., schema: OrderQuote}
    errors: &errors [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  createCounterOrder:
    route: POST /api/v1/admin/counter/orders
    summary: Hold seats for a walk-in
    description: The order belongs to a new guest account and has the sales channel `counter`. Take the money with `POST
      /api/v1/admin/orders/{id}/payments`. During a sale with a waiting room the caller needs an admission of their own.
    permission: {zh: 窗口售票, en: Sell tickets at the counter, roles: [clerk]}
    priority: hold
    audit: without_bodies
    parameters: [IdempotencyKey, Admission]
    body: NewCounterOrder
    responses:
      201:
        description: Seats are held until `hold_expires_at`. Names are masked.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  createCounterCardOrder:
    route: POST /api/v1/admin/counter/card-orders
    summary: Order a pass or a gift card at the counter
    description: "Take the money as for any counter sale. Then `GET /api/v1/admin/counter/orders/{id}/voucher` has a gift card's code. Refused
      for the caller's own account: `own_order`."
    permission: {zh: 窗口出售通票或礼品卡, en: Sell passes and gift cards at the counter, roles: [clerk]}
    priority: hold
    audit: without_bodies
    parameters: [IdempotencyKey]
    body: NewCounterCardOrder
    responses:
      201: {description: "It is to be paid by `hold_expires_at`. The holder's name is masked.", schema: Order}
    errors: *errors

  redeemAnyVoucher:
    route: POST /api/v1/admin/counter/orders/{id}/vouchers
    summary: Take a voucher for any unpaid order
    description: "Takes what is due, or all that the voucher has. Then less is `due`, to be paid in cash or with another voucher. Refused for
      the caller's own order: `own_order`."
    permission: {zh: 收取代金券, en: Take a voucher for any order, roles: [clerk]}
    priority: money
    audit: without_bodies
    parameters: [OrderId, IdempotencyKey]
    body: VoucherCode
    responses:
      200: {description: "The order: paid, or with less `due`.", schema: Order}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  getAnyOrderVoucher:
    route: GET /api/v1/admin/counter/orders/{id}/voucher
    summary: Get the voucher of a gift card or of a refund as credit, to hand it over
    description: The code is as good as money. So it is only for bookings that were sold at a counter, and only for the employee who sold the gift card or
      made the refund, for 15 minutes. A voucher that replaces a void one, for a buyer without an address, is for the first employee who asks. The audit log records the access, and never the code.
    permission: {zh: 查看经手订单的代金券, en: See the voucher of an order one has handled, roles: [clerk, support, finance]}
    priority: order_read
    audit: without_bodies
    parameters: [OrderId]
    responses:
      200: {description: The voucher., schema: Voucher}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  cancelCounterOrder:
    route: POST /api/v1/admin/counter/orders/{id}/cancel
    summary: Cancel an unpaid counter sale or change
    description: "Any other order is refused as `not_counter_order`. Refused for the caller's own order: `own_order`."
    permission: {zh: 取消未支付的窗口订单或改签, en: Cancel an unpaid counter sale or change, roles: [clerk, support]}
    priority: money
    audit: status_only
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
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  voidSale:
    route: POST /api/v1/admin/counter/orders/{id}/void
    summary: Void a sale just made
    description: "Everything goes back at once and without a fee: each tender, vouchers and the use of a promo code. Refusals: `not_own_sale`
      unless the caller took the payment in their open shift, `void_too_late` after the setting `void-minutes`, and `not_voidable`."
    permission: {zh: 作废本人刚售出的订单, en: Void one's own recent sale, roles: [clerk]}
    priority: money
    audit: status_only
    parameters: [OrderId, IdempotencyKey]
    body: {required: false, schema: Empty}
    responses:
      200: {description: "The order, REFUNDED, and what to hand back.", schema: CounterResult}
    errors: *errors

  returnFee:
    route: POST /api/v1/admin/counter/orders/{id}/fee-returns
    summary: Give back a kept fee as goodwill
    description: "It goes back the way the order was paid; counter payments become due, for `payouts`. More than the order's `returnable_fees`
      is refused as `fee_not_returnable`, and the caller's own order as `own_order`. Above the caller's daily limit: `approval_required`."
    permission: {zh: 退还手续费, en: Give back a fee, roles: [support, finance]}
    priority: money
    audit: status_only
    parameters: [OrderId, IdempotencyKey]
    body: FeeReturn
    responses:
      200: {description: "The order, and what is due at the counter.", schema: CounterResult}
    errors: *errors

  listTenders:
    route: GET /api/v1/admin/counter/tenders
    summary: List the tenders that staff accept
    permission: {zh: 查看收款方式, en: List tenders, roles: [clerk, driver, finance, auditor]}
    priority: order_read
    audit: status_only
    responses:
      200: {description: "The tenders, cash first.", schema: CounterTerms}
    errors: [Unauthenticated, Forbidden, Unavailable]

  setTenders:
    route: PUT /api/v1/admin/counter/tenders
    summary: Replace the tenders that staff accept beside cash
    description: A tender that is left out can still be refunded, and stays in shifts and reports.
    permission: {zh: 设置收款方式, en: Edit tenders, roles: [finance]}
    audit: with_response
    body: NewTenders
    responses:
      200: {description: "The tenders, cash first.", schema: CounterTerms}
    errors: *errors

  quoteAnyRefund:
    route: POST /api/v1/admin/counter/orders/{id}/refund-quotes
    summary: Quote a refund of any order
    description: "The quote is valid only for the caller. Refused for the caller's own order: `own_order`."
    permission: {zh: 查询任何订单的退票费, en: Quote a refund of any order, roles: [clerk, support]}
    priority: order_read
    audit: status_only
    askedAgain: same
    parameters: [OrderId]
    body: {required: false, schema: NewRefund}
    responses:
      200: {description: What it costs now., schema: Quote}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  refundAnyOrder:
    route: POST /api/v1/admin/counter/orders/{id}/refunds
    summary: Refund tickets of any order, with the fee of its rules
    description: "Also refunds a pass or a gift card. Cash that is due back is paid out in the same step; other payments go back the way they came. After `cash_not_up_to_date` the
      tickets may already be gone: repeat the request with the same key to get the amount. Refused for the caller's own order: `own_order`."
    permission: {zh: 为任何订单办理退票, en: Refund any order, roles: [clerk, support]}
    priority: money
    audit: status_only
    queryName: PayOutQuery
    parameters:
      - OrderId
      - IdempotencyKey
      - TenderScope
      - name: pay_out
        in: query
        required: false
        description: "`false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`."
        schema: {type: boolean, default: true}
    body: {required: false, schema: NewRefund}
    responses:
      200:
        description: The order, and the cash to hand over.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: CounterResult
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  quoteAnyChange:
    route: POST /api/v1/admin/counter/orders/{id}/change-quotes
    summary: Quote a change of any order
    description: "The quote is valid only for the caller. Refused for the caller's own order: `own_order`."
    permission: {zh: 查询任何订单的改签费, en: Quote a change of any order, roles: [clerk]}
    priority: order_read
    audit: status_only
    askedAgain: same
    parameters: [OrderId]
    body: NewChange
    responses:
      200: {description: What it costs now., schema: Quote}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeAnyOrder:
    route: POST /api/v1/admin/counter/orders/{id}/changes
    summary: Change tickets of any order
    description: "If the change costs more, the new order is RESERVED until its `due` is paid, and the old tickets stay valid until then. Cash
      that is due back is paid out in the same step; other payments go back the way they came. After `cash_not_up_to_date` the tickets may
      already be gone: repeat the request with the same key to get the amount. Refused for the caller's own order: `own_order`."
    permission: {zh: 为任何订单办理改签, en: Change any order, roles: [clerk]}
    priority: money
    audit: status_only
    queryName: PayOutQuery
    parameters:
      - OrderId
      - IdempotencyKey
      - Admission
      - TenderScope
      - name: pay_out
        in: query
        required: false
        description: "`false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`."
        schema: {type: boolean, default: true}
    body: NewChange
    responses:
      201:
        description: The new order, and the cash to hand over.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: CounterResult
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  quoteAnyExtras:
    route: POST /api/v1/admin/counter/orders/{id}/extras-quotes
    summary: Quote other extras for tickets of any order
    description: "The quote is valid only for the caller. Refused for the caller's own order: `own_order`."
    permission: {zh: 查询任何订单的附加服务变更费用, en: Quote other extras for any order, roles: [clerk]}
    priority: order_read
    audit: status_only
    askedAgain: same
    parameters: [OrderId]
    body: ExtrasChange
    responses:
      200: {description: What it costs now., schema: Quote}
    errors: *errors

  changeAnyExtras:
    route: POST /api/v1/admin/counter/orders/{id}/extras
    summary: Add or remove extras of tickets of any order
    description: The tickets keep their seats and are reissued in a new order. Money and errors are as in a change of any order.
    permission: {zh: 为任何订单变更附加服务, en: Change the extras of any order, roles: [clerk]}
    priority: money
    audit: status_only
    queryName: PayOutQuery
    parameters:
      - OrderId
      - IdempotencyKey
      - TenderScope
      - name: pay_out
        in: query
        required: false
        description: "`false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`."
        schema: {type: boolean, default: true}
    body: ExtrasChange
    responses:
      201: {description: "The new order, and the cash to hand over.", schema: CounterResult}
    errors: *errors

  addAnyInfant:
    route: POST /api/v1/admin/counter/orders/{id}/infants
    summary: Add a lap infant to any order
    description: By the rules of the buyer's own request.
    permission: {zh: 为任何订单添加怀抱儿童, en: Add a lap infant to any order, roles: [clerk]}
    priority: money
    audit: status_only
    parameters: [OrderId, IdempotencyKey]
    body: NewInfant
    responses:
      201: {description: The new order., schema: CounterResult}
    errors: *errors

  payOutCash:
    route: POST /api/v1/admin/counter/orders/{id}/payouts
    summary: Pay out the cash that is due back for an order
    description: "Settles every payout of a cash payment for any order of this order's booking. Each is paid once: the same key gets the
      same amount again, and another key gets 0. Refused for the caller's own order: `own_order`. Needs a shift that the caller opened:
      `shift_required`."
    permission: {zh: 窗口退款, en: Pay out money that is due back, roles: [clerk]}
    priority: money
    audit: status_only
    parameters: [OrderId, IdempotencyKey, TenderScope]
    body: {required: false, schema: Empty}
    responses:
      200: {description: "The order, and the cash to hand over.", schema: CounterResult}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getOrderCash:
    route: GET /api/v1/admin/counter/orders/{id}/cash
    summary: Get the cash taken, paid out and due for an order
    permission: {zh: 查看订单的现金收支, en: See the cash of an order, roles: [clerk, support, finance, auditor]}
    priority: order_read
    audit: status_only
    parameters: [OrderId, OrderScope, TenderScope]
    responses:
      200: {description: The cash of the order., schema: OrderCash}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  printTickets:
    route: GET /api/v1/admin/counter/orders/{id}/tickets.pdf
    summary: Print the tickets and cash receipt of any order
    description: An order with neither a usable ticket nor cash is refused as `unknown_ticket`.
    permission: {zh: 打印任何订单的车票和收据, en: Print the tickets and receipt of any order, roles: [clerk, support]}
    priority: order_read
    audit: status_only
    pool: printers
    parameters:
      - OrderId
      - OrderScope
      - name: lang
        in: query
        required: false
        description: Language of the document; the operator's default if absent.
        schema: {type: string, enum: [zh, en, de, fr, es]}
      - name: paper
        in: query
        required: false
        description: A4 sheets, or an 80 mm roll.
        schema: {type: string, enum: [a4, roll], default: a4}
      - name: format
        in: query
        required: false
        description: "How the barcode is written, see docs/reference/barcode-format.md: `CP1`, or `U2` for gates that read the codes of European
          railways."
        schema: {type: string, enum: [CP1, U2], default: CP1}
      - name: tendered
        in: query
        required: false
        description: The cash that the buyer handed over, in minor units. It is printed with the change, and not stored.
        schema: {type: integer, format: int64, minimum: 0, x-unchecked: [type]}
    responses:
      200:
        description: The PDF. On a roll each ticket and the receipt has its own page.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  openShift:
    route: POST /api/v1/admin/shifts
    summary: Open a cash shift
    description: From now on the cash that the caller takes or pays out belongs to it. A second open shift is refused as `shift_already_open`.
    permission: {zh: 开班, en: Open a cash shift, roles: [clerk, driver]}
    priority: money
    audit: without_bodies
    parameters: [IdempotencyKey]
    body: NewShift
    responses:
      201: {description: The shift., schema: Shift}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  transferCash:
    route: POST /api/v1/admin/shifts/{id}/transfers
    summary: Record cash put into the caller's drawer, or taken out of it
    description: "For cash from or to the safe. It changes the shift's `expected`, and no report. At most 100 in a shift.
      Above the caller's daily limit: `approval_required`."
    permission: {zh: 登记钱箱的现金存取, en: Record cash put into or taken out of one's drawer, roles: [clerk]}
    priority: money
    audit: status_only
    parameters: [ShiftId, IdempotencyKey]
    body: NewCashTransfer
    responses:
      200: {description: The shift., schema: Shift}
    errors: *errors

  closeShift:
    route: POST /api/v1/admin/shifts/{id}/close
    summary: Close the caller's cash shift
    description: Refused as `cash_not_up_to_date` while the reporting store is behind the journal.
    permission: {zh: 为自己结账, en: Close one's own cash shift, roles: [clerk, driver]}
    priority: money
    audit: without_bodies
    parameters: [ShiftId, IdempotencyKey]
    body: ShiftClosing
    responses:
      200: {description: "The shift, with its difference.", schema: Shift}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  correctCashCount:
    route: POST /api/v1/admin/shifts/{id}/count-corrections
    summary: Correct the cash count of a closed shift
    description: "It adds an entry. The shift and its day's reconciliation stay as they were. Refusals: `shift_not_closed`, `count_unchanged`,
      `too_many_corrections` after 20, and `own_shift` unless nobody else may approve requests."
    permission: {zh: 更正已结账的实点现金, en: Correct the cash count of a closed shift, roles: [finance]}
    priority: money
    audit: without_bodies
    parameters: [ShiftId, IdempotencyKey]
    body: NewCountCorrection
    responses:
      201: {description: The correction., schema: CountCorrection}
    errors: *errors

  listCountCorrections:
    route: GET /api/v1/admin/count-corrections
    summary: List corrections of cash counts, latest first
    permission: {zh: 查看实点现金的更正, en: List corrections of cash counts, roles: [finance, auditor]}
    priority: order_read
    parameters:
      - {name: shift, in: query, required: false, description: Only those of this shift., schema: {type: string}}
      - {name: cursor, in: query, required: false, description: "`next_cursor` of the page before.", schema: {type: string}}
      - {name: limit, in: query, required: false, description: The maximum number of corrections., schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
    responses:
      200: {description: A page of them., schema: CountCorrections}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  correctTender:
    route: POST /api/v1/admin/counter/orders/{id}/tender-corrections
    summary: Correct the tender of an order's counter payment
    description: "It moves all that refunds have left of the payment, as of today. Closed shifts and days stay as they were. Leaving cash counts under
      the limit for cash transfers. Refusals: `tender_not_held`, `unknown_tender`, `refund_due`, `approval_required`, and `own_sale` unless nobody else
      may approve requests."
    permission: {zh: 更正收款方式, en: Correct the tender of a payment, roles: [finance]}
    priority: money
    audit: without_bodies
    parameters: [OrderId, IdempotencyKey]
    body: NewTenderCorrection
    responses:
      201: {description: The correction., schema: TenderCorrection}
    errors: *errors

  listTenderCorrections:
    route: GET /api/v1/admin/tender-corrections
    summary: List corrections of tenders, latest first
    permission: {zh: 查看收款方式的更正, en: List corrections of tenders, roles: [finance, auditor]}
    priority: order_read
    parameters:
      - {name: shift, in: query, required: false, description: Only those of payments that this shift took., schema: {type: string}}
      - {name: cursor, in: query, required: false, description: "`next_cursor` of the page before.", schema: {type: string}}
      - {name: limit, in: query, required: false, description: The maximum number of corrections., schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
    responses:
      200: {description: A page of them., schema: TenderCorrections}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  closeAnyShift:
    route: POST /api/v1/admin/shifts/{id}/force-close
    summary: Close anybody's cash shift
    description: For a shift that its clerk left open. Refused as `cash_not_up_to_date` while the reporting store is behind the journal.
    permission: {zh: 为任何售票员结账, en: Close anybody's cash shift, roles: [finance]}
    priority: money
    audit: without_bodies
    parameters: [ShiftId, IdempotencyKey]
    body: ShiftClosing
    responses:
      200: {description: "The shift, with its difference.", schema: Shift}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listOwnShifts:
    route: GET /api/v1/admin/counter/shifts
    summary: List the caller's cash shifts
    permission: {zh: 查看自己的当班记录, en: List one's own cash shifts, roles: [clerk, driver, finance, auditor]}
    priority: order_read
    audit: status_only
    queryName: ShiftsQuery
    parameters:
      - name: limit
        in: query
        required: false
        description: Page size.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string}
      - name: status
        in: query
        required: false
        description: Only open or only closed shifts.
        schema: {type: string, enum: [open, closed]}
      - name: sort
        in: query
        required: false
        description: Order of the list.
        schema: {type: string, enum: [opened_at, -opened_at], default: -opened_at}
      - name: from
        in: query
        required: false
        description: Opened on or after this day.
        schema: {type: string, format: date}
      - name: until
        in: query
        required: false
        description: Opened on or before this day.
        schema: {type: string, format: date}
    responses:
      200: {description: A page of shifts., schema: Shifts}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  listShifts:
    route: GET /api/v1/admin/shifts
    summary: List everybody's cash shifts
    permission: {zh: 查看所有人的当班记录, en: See everybody's cash shifts, roles: [finance, auditor]}
    priority: order_read
    audit: status_only
    queryName: ShiftsQuery
    parameters:
      - name: clerk
        in: query
        required: false
        description: Only the shifts of this account id.
        schema: {type: string}
      - name: limit
        in: query
        required: false
        description: Page size.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string}
      - name: status
        in: query
        required: false
        description: Only open or only closed shifts.
        schema: {type: string, enum: [open, closed]}
      - name: sort
        in: query
        required: false
        description: Order of the list.
        schema: {type: string, enum: [opened_at, -opened_at], default: -opened_at}
      - name: from
        in: query
        required: false
        description: Opened on or after this day.
        schema: {type: string, format: date}
      - name: until
        in: query
        required: false
        description: Opened on or before this day.
        schema: {type: string, format: date}
    responses:
      200: {description: A page of shifts., schema: Shifts}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  getShift:
    route: GET /api/v1/admin/shifts/{id}
    summary: Get a cash shift with its running total
    description: Another clerk's shift also needs the permission `listShifts`.
    permission: {zh: 查看当班记录详情, en: See a cash shift, roles: [clerk, driver, finance, auditor]}
    priority: order_read
    audit: status_only
    parameters: [ShiftId]
    responses:
      200: {description: The shift., schema: Shift}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  listShiftMovements:
    route: GET /api/v1/admin/shifts/{id}/movements
    summary: List the cash movements of a shift
    description: Another clerk's shift also needs the permission `listShifts`.
    permission: {zh: 查看当班收支明细, en: List the cash movements of a shift, roles: [clerk, driver, finance, auditor]}
    priority: order_read
    audit: status_only
    parameters:
      - ShiftId
      - TenderScope
      - name: limit
        in: query
        required: false
        description: Page size.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string}
    responses:
      200: {description: "A page of movements, newest first.", schema: CashMovements}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  printShiftReport:
    route: GET /api/v1/admin/shifts/{id}/report.pdf
    summary: Print a shift report
    description: On A4 it also lists the last 2,000 movements. Another clerk's shift also needs the permission `listShifts`.
    permission: {zh: 打印结账单, en: Print a shift report, roles: [clerk, driver, finance, auditor]}
    priority: order_read
    audit: status_only
    pool: printers
    parameters:
      - ShiftId
      - name: lang
        in: query
        required: false
        description: Language of the document.
        schema: {type: string, enum: [zh, en], description: "Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."}
      - name: paper
        in: query
        required: false
        description: A4 sheets, or an 80 mm roll.
        schema: {type: string, enum: [a4, roll], default: a4}
    responses:
      200: {description: The PDF., content: {application/pdf: {schema: {type: string, format: binary}}}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getCashReconciliation:
    route: GET /api/v1/admin/cash-reconciliation
    summary: Reconcile the ledger's cash with the shifts, by day
    description: Covers at most 366 days.
    permission: {zh: 查看现金对账, en: Reconcile cash with the ledger, roles: [finance, auditor]}
    priority: order_read
    audit: status_only
    parameters:
      - name: until
        in: query
        required: false
        description: The last day; by default today.
        schema: {type: string, format: date}
      - name: from
        in: query
        required: false
        description: The first day; by default 30 days before `until`.
        schema: {type: string, format: date}
    responses:
      200: {description: "The days on which cash moved, latest first.", schema: CashReconciliation}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

schemas:
  Tender:
    type: object
    description: A way to pay staff.
    required: [code, name, name_en]
    properties:
      code: {type: string, description: "`cash`, `card` or one of the operator's. A refund can also go to `agency.funds`."}
      name: {type: string}
      name_en: {type: string}

  CounterTerms:
    type: object
    required: [tenders, names_required, void_minutes]
    properties:
      tenders: {type: array, items: {$ref: Tender}}
      names_required: {type: boolean, description: The setting `counter-names`.}
      void_minutes: {type: integer, description: The setting `void-minutes`.}
      passes_sold: {type: boolean, description: "Whether passes were ever sold. They stay valid when their product is deleted."}

  NewTenders:
    type: object
    required: [tenders]
    properties:
      tenders:
        type: array
        maxItems: 11
        items:
          type: object
          required: [code]
          properties:
            code: {type: string, maxLength: 32, pattern: "^[a-z0-9_]+$"}
            name: {type: string, maxLength: 40, description: "Left out for `card`, and required for any other."}
          additionalProperties: false
    additionalProperties: false

  TenderShare:
    type: object
    required: [code, amount]
    properties:
      code: {type: string, maxLength: 32}
      amount: {type: integer, format: int64, minimum: -1000000000000, maximum: 1000000000000, description: In minor units. Only a count may be negative.}
    additionalProperties: false

  TenderAmount:
    type: object
    required: [tender, amount]
    properties:
      tender: {$ref: Tender}
      amount: {$ref: Money}

  CounterPayment:
    type: object
    required: [method]
    properties:
      method: {$ref: PaymentMethod, x-unchecked: [enum], x-max-bytes: 64}
      device: {type: string, enum: [computer, phone], description: Refused.}
      tenders:
        type: array
        items: {$ref: TenderShare}
        minItems: 1
        maxItems: 12
        description: "They add up to the order's `due`, or are refused as `tenders_mismatch`. Left out: cash."
    additionalProperties: false

  FeeReturn:
    type: object
    required: [reason]
    properties:
      reason: {type: string, maxLength: 64, description: One of the reasons of `Waiver`.}
      amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000, description: "In minor units. Left out: all that can be given back."}
    additionalProperties: false

  ShiftTender:
    type: object
    description: A tender other than cash. The fields mean what they do in `Shift`, without a float.
    required: [tender, movements, taken, paid_out, expected, counted, difference]
    properties:
      tender: {$ref: Tender}
      movements: {type: integer}
      taken: {oneOf: [{$ref: Money}, {type: "null"}]}
      paid_out: {oneOf: [{$ref: Money}, {type: "null"}]}
      expected: {oneOf: [{$ref: Money}, {type: "null"}]}
      counted: {oneOf: [{$ref: Money}, {type: "null"}]}
      difference: {oneOf: [{$ref: Money}, {type: "null"}]}

  ShiftDifference:
    type: object
    required: [shift_id, clerk, difference]
    properties:
      shift_id: {type: string}
      clerk: {$ref: CashHandler}
      difference: {$ref: Money}

  NewCounterOrder:
    type: object
    required: [legs, passengers]
    properties:
      legs: {type: array, items: {$ref: NewLeg}, minItems: 1, x-unchecked: [type], description: In order of travel.}
      passengers: {type: array, items: {$ref: NewPassenger}, minItems: 1, x-unchecked: [type], description: "Where the setting `counter-names` is optional, `name` may be empty."}
      email: {type: string, x-unchecked: [type], description: Receives the emails about the order.}
      phone: {type: string, x-unchecked: [type]}
      language: {type: string, enum: [zh, en, de, fr, es], description: Of the emails; the operator's default if absent.}
      promo_code: {type: string, x-unchecked: [type], description: A code with a limit per account is not for walk-ins.}
      quote: {type: string, x-unchecked: [type], description: "The quote for the same body: it is sold at that price, or refused."}
    additionalProperties: false

  NewCounterCardOrder:
    type: object
    required: [card]
    properties:
      card: {$ref: NewCardOrder}
      username: {type: string, x-max-bytes: 256, description: "Sells it to this customer's account, so that a pass also reserves in the shop. Left out: to a walk-in."}
      email: {type: string, x-unchecked: [type], description: "Of a walk-in, like the next two. Receives the emails about the order."}
      phone: {type: string, x-unchecked: [type]}
      language: {type: string, enum: [zh, en, de, fr, es], description: Of the emails; the operator's default if absent.}
    additionalProperties: false

  CounterResult:
    type: object
    required: [order, cash_paid_out, cash_due, tenders_paid_out, tenders_due]
    properties:
      order: {$ref: Order}
      cash_paid_out:
        $ref: Money
        description: "What this request paid out: hand it to the buyer. A repeated request names the same amount, and pays nothing more."
      cash_due: {$ref: Money, description: Cash that is still due back.}
      tenders_paid_out: {type: array, items: {$ref: TenderAmount}, description: "As `cash_paid_out`, for the other tenders."}
      tenders_due: {type: array, items: {$ref: TenderAmount}}

  CashMovement:
    type: object
    required: [movement_id, at, kind, amount, order_id, reference, tender]
    properties:
      movement_id: {type: string}
      at: {type: string, format: date-time}
      kind:
        type: string
        enum: [payment, payout, manual_refund, balance, void, correction]
        description: "`manual_refund`: a provider's payment that was refunded by hand. `balance`: a change of an account's balance.
          `correction`: a payment leaves its wrong tender, or comes to the right one."
      amount:
        oneOf: [{$ref: Money}, {type: "null"}]
        description: Negative if it was paid out. Null in an open shift's list, unless the caller has `listShifts`.
      order_id: {type: [string, "null"]}
      reference: {type: [string, "null"], description: Of the order.}
      tender: {$ref: Tender}
      booking_reference: {type: string, description: The one on the order's tickets.}

  CashMovements:
    type: object
    required: [movements, next_cursor, up_to_date]
    properties:
      movements: {type: array, items: {$ref: CashMovement}}
      next_cursor: {type: [string, "null"]}
      up_to_date:
        type: boolean
        description: "False while the reporting store is behind the journal: the latest movements may be missing."

  OrderCash:
    type: object
    required: [taken, paid_out, due, tenders_due, returnable_fees, voidable_until, movements, up_to_date]
    properties:
      taken: {$ref: Money}
      paid_out: {$ref: Money}
      due: {$ref: Money, description: "Due back in cash, for the whole booking."}
      tenders_due: {type: array, items: {$ref: TenderAmount}, description: The same for the other tenders.}
      returnable_fees:
        type: array
        description: What goodwill can give back, by order.
        items:
          type: object
          required: [order_id, amount]
          properties:
            order_id: {type: string}
            amount: {$ref: Money}
      fees_for_voucher: {$ref: Money, description: "The booking's other fees, if any, less the vouchers that were issued for them."}
      reseller:
        type: object
        x-name: BookingReseller
        description: The reseller that sold the booking, if any. The passenger collects refunds of its payments there.
        required: [name, order_ids, owed, hand_overs]
        properties:
          name: {type: string, description: "Its company, or else its username."}
          order_ids: {type: array, items: {type: string}, description: The orders that it paid for.}
          owed: {$ref: Money, description: Refunds that it has yet to hand to the passenger. For the reseller itself this is `due`.}
          hand_overs:
            type: array
            description: The refunds that it has handed over.
            items:
              type: object
              x-name: RefundHandOver
              required: [at, amount]
              properties:
                at: {type: string, format: date-time}
                amount: {$ref: Money}
      voidable_until: {type: [string, "null"], format: date-time, description: Null unless the caller may void the sale.}
      movements: {type: array, items: {$ref: CashMovement}}
      up_to_date:
        type: boolean
        description: "False while the reporting store is behind the journal: the latest movements may be missing."

  CashHandler:
    type: object
    required: [account_id, username]
    properties:
      account_id: {type: string}
      username: {type: [string, "null"], description: Null if the account was erased.}
    description: A member of staff.

  NewShift:
    type: object
    required: [opening_float]
    properties:
      opening_float:
        type: integer
        format: int64
        minimum: 0
        maximum: 1000000000000
        description: The cash in the drawer, in minor units.
    additionalProperties: false

  NewCashTransfer:
    type: object
    required: [direction, amount]
    properties:
      direction: {type: string, enum: [in, out]}
      amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000, description: In minor units.}
    additionalProperties: false

  NewCountCorrection:
    type: object
    required: [counted, reason]
    properties:
      counted: {type: integer, format: int64, minimum: 0, maximum: 1000000000000, description: "The cash that really was in the drawer, in minor units."}
      reason: {type: string, maxLength: 500}
    additionalProperties: false

  CountCorrection:
    type: object
    required: [correction_id, shift_id, at, corrected_by, was, counted, reason]
    properties:
      correction_id: {type: string}
      shift_id: {type: string}
      at: {type: string, format: date-time}
      corrected_by: {$ref: CashHandler}
      was: {$ref: Money, description: "The count at closing, or that of the correction before."}
      counted: {$ref: Money}
      reason: {type: string}

  CountCorrections:
    type: object
    required: [corrections, next_cursor]
    properties:
      corrections: {type: array, items: {$ref: CountCorrection}}
      next_cursor: {type: [string, "null"]}

  NewTenderCorrection:
    type: object
    required: [from, to, reason]
    properties:
      from: {type: string, maxLength: 32, description: The code of the tender that was recorded.}
      to: {type: string, maxLength: 32, description: The code of the accepted tender that really paid.}
      reason: {type: string, maxLength: 500}
    additionalProperties: false

  TenderCorrection:
    type: object
    required: [correction_id, order_id, booking_reference, at, corrected_by, from, to, moved, reason]
    properties:
      correction_id: {type: string}
      order_id: {type: string}
      booking_reference: {type: string}
      at: {type: string, format: date-time}
      corrected_by: {$ref: CashHandler}
      from: {$ref: Tender}
      to: {$ref: Tender}
      moved: {$ref: Money}
      reason: {type: string}

  TenderCorrections:
    type: object
    required: [corrections, next_cursor]
    properties:
      corrections: {type: array, items: {$ref: TenderCorrection}}
      next_cursor: {type: [string, "null"]}

  ShiftClosing:
    type: object
    required: [counted]
    properties:
      counted:
        type: integer
        format: int64
        minimum: 0
        maximum: 1000000000000
        description: The cash in the drawer, float included, in minor units.
      note: {type: string, maxLength: 500, x-empty: allowed}
      tenders:
        type: array
        items: {$ref: TenderShare}
        maxItems: 64
        description: The totals of the other tenders, less refunds. One that is left out stays uncounted.
    additionalProperties: false

  Shift:
    type: object
    required:
      [
        shift_id,
        status,
        clerk,
        opened_at,
        opening_float,
        taken,
        paid_out,
        movements,
        expected,
        up_to_date,
        closed_at,
        closed_by,
        counted,
        difference,
        note,
        automatic,
        tenders,
        voids,
        transfers
      ]
    properties:
      shift_id: {type: string}
      status: {type: string, enum: [open, closed]}
      clerk: {$ref: CashHandler}
      opened_at: {type: string, format: date-time}
      opening_float: {$ref: Money}
      taken:
        oneOf: [{$ref: Money}, {type: "null"}]
        description: Null while the shift is open, unless the caller has `listShifts`.
      paid_out:
        oneOf: [{$ref: Money}, {type: "null"}]
        description: Null while the shift is open, unless the caller has `listShifts`.
      movements: {type: integer}
      expected:
        oneOf: [{$ref: Money}, {type: "null"}]
        description: The float, plus `transfers` and `taken`, less `paid_out`. Null while the shift is open, unless the caller has `listShifts`.
      up_to_date:
        type: boolean
        description: "False while the reporting store is behind the journal: the latest movements may be missing."
      automatic:
        type: boolean
        description: The server opened it for cash taken outside a shift. Nothing is paid out of it. Opening a shift takes it over.
      closed_at: {type: [string, "null"], format: date-time}
      closed_by: {oneOf: [{$ref: CashHandler}, {type: "null"}]}
      counted: {oneOf: [{$ref: Money}, {type: "null"}]}
      difference:
        oneOf: [{$ref: Money}, {type: "null"}]
        description: "`counted` less `expected`: negative if cash is missing."
      note: {type: string}
      tenders: {type: array, items: {$ref: ShiftTender}, description: The other tenders that moved or were counted. The fields above are of cash alone.}
      voids: {type: integer, description: How many sales were voided.}
      transfers:
        type: array
        description: Cash from the safe, or to it if negative. Oldest first.
        items:
          type: object
          required: [at, amount]
          properties:
            at: {type: string, format: date-time}
            amount: {$ref: Money}

  Shifts:
    type: object
    required: [shifts, next_cursor]
    properties:
      shifts: {type: array, items: {$ref: Shift}}
      next_cursor: {type: [string, "null"]}

  CashDay:
    type: object
    required: [day, closed, ledger, in_shifts, outside_shifts, tender_corrections, outside_by_staff, agency_fares, shortage, surplus, differences, tenders]
    properties:
      day: {type: string, format: date}
      closed: {type: boolean, description: Whether the day's ledger is closed.}
      ledger:
        $ref: Money
        description: "Net cash in: the change of the closed ledger's `counter` account, with the opposite sign. Until the day is closed, the sum of
          its movements."
      in_shifts: {$ref: Money}
      agency_fares:
        $ref: Money
        description: Fares that were charged to the accounts of agencies, resellers and customers who pay later, less those credited back. The ledger books them as cash, but they pass through no drawer.
      outside_shifts: {$ref: Money}
      tender_corrections: {$ref: Money, description: The part of `outside_shifts` that corrects tenders of closed shifts.}
      outside_by_staff:
        type: array
        items:
          type: object
          required: [staff, amount]
          properties:
            staff: {$ref: CashHandler}
            amount: {$ref: Money}
      shortage: {$ref: Money, description: The cash that was missing in the shifts closed on this day.}
      surplus: {$ref: Money, description: The cash that they had over.}
      differences: {type: array, items: {$ref: ShiftDifference}, description: Those shifts.}
      tenders:
        type: array
        description: The tenders other than cash. Together they are the change of the ledger's account `counter_tenders`.
        items:
          type: object
          required: [tender, in_shifts, outside_shifts, differences]
          properties:
            tender: {$ref: Tender}
            in_shifts: {$ref: Money}
            outside_shifts: {$ref: Money}
            differences: {type: array, items: {$ref: ShiftDifference}}

  CashReconciliation:
    type: object
    required: [days, up_to_date]
    properties:
      days: {type: array, items: {$ref: CashDay}}
      up_to_date:
        type: boolean
        description: "False while the reporting store is behind the journal: the latest movements may be missing."
