defaults:
  tag: staff
  pool: console

operations:
  searchRegister:
    route: POST /api/v1/admin/voucher-searches
    summary: List or search vouchers and passes
    description: Newest first. It is a POST so that a code stays out of URLs. No response of the register has a code.
    permission: {zh: 查询代金券和通票, en: Search vouchers and passes, roles: [support, finance, auditor]}
    priority: order_read
    audit: without_bodies
    askedAgain: same
    body: RegisterSearch
    responses:
      200: {description: One page of them., schema: RegisterPage}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getRegisterEntry:
    route: GET /api/v1/admin/vouchers/{id}
    summary: Get a voucher or pass with its history
    permission: {zh: 查看代金券或通票, en: View a voucher or pass, roles: [support, finance, auditor]}
    priority: order_read
    audit: status_only
    parameters: &id [{name: id, in: path, required: true, description: "Its `register_id`.", schema: {type: string}}]
    responses:
      200: {description: The entry., schema: RegisterDetails}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  voidRegisterEntry:
    route: POST /api/v1/admin/vouchers/{id}/void
    summary: Void a voucher or pass permanently
    description: "Nothing is paid out, and tickets that it has bought stay valid. A voucher can never be spent again. Refunds of those
      tickets go to a new voucher; what an unpaid order gives back to it is written off by voiding it once more. Refused as `already_void` if there is nothing to do."
    permission: {zh: 按编号作废代金券或通票, en: Void a voucher or pass in the register, roles: [finance]}
    priority: money
    audit: status_only
    askedAgain: same
    parameters: *id
    body: {required: false, schema: Empty}
    responses:
      200: {description: The entry., schema: RegisterDetails}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  RegisterKind:
    type: string
    enum: [gift_card, credit, goodwill, pass, imported]

  RegisterSearch:
    type: object
    properties:
      text: {type: string, x-empty: absent, maxLength: 100, description: "A `register_id`, a code, or a booking that bought or used it."}
      kind: {$ref: RegisterKind}
      cursor: {type: string, maxLength: 32}
    additionalProperties: false

  RegisterEntry:
    type: object
    required: [register_id, kind, state, issued_at]
    properties:
      register_id: {type: string, examples: [V-1042]}
      kind: {$ref: RegisterKind}
      state:
        type: string
        enum: [active, ended, blocked, test, void]
        description: "`ended`: spent, used up, over or refunded. `blocked`: its payment was reversed or is disputed. `test`: bought without
          real money, so it works only in test mode."
      issued_at: {type: string, format: date-time}
      issued_by: {type: string, description: The username of the staff member.}
      code_start: {type: string, description: The first four characters of a voucher's code.}
      balance: {$ref: Money, description: "Of a voucher, including what is blocked or has come back since a void."}
      blocked: {$ref: Money, description: The part of `balance` that cannot be spent.}
      product: {$ref: ProductName, description: Of a gift card or pass.}
      last_day: {type: string, format: date, description: Of a pass.}
      rides_left: {type: integer, description: Of a pass with a number of rides.}
      order_id: {type: string, description: "That bought it, or whose refund it is."}
      booking_reference: {type: string}
      owner: {$ref: OrderCustomer, description: "That order's buyer, unless erased."}

  RegisterPage:
    type: object
    required: [entries, next_cursor]
    properties:
      entries: {type: array, items: {$ref: RegisterEntry}}
      next_cursor: {type: [string, "null"]}

  RegisterDetails:
    type: object
    required: [entry, payments, history]
    properties:
      entry: {$ref: RegisterEntry}
      payments: {type: array, items: {$ref: StatementLine}, description: What was paid for its booking.}
      history: {type: array, items: {$ref: RegisterLine}, description: "The latest 200 lines, newest first."}

  RegisterLine:
    type: object
    required: [at, step]
    properties:
      at: {type: string, format: date-time}
      step: {type: string, enum: [issued, credited, redeemed, returned, refunded, blocked, unblocked, voided]}
      amount: {$ref: Money}
      order_id: {type: string}
      booking_reference: {type: string}
      staff: {type: string, description: A username.}
