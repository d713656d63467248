defaults:
  tag: staff
  pool: agency

operations:
  listResellers:
    route: GET /api/v1/admin/resellers
    summary: List resellers
    permission: {zh: 查看代售点, en: List resellers, roles: [finance, auditor]}
    responses:
      200: {description: By username., schema: Resellers}
    errors: &errors [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  putReseller:
    route: PUT /api/v1/admin/resellers/{name}
    summary: Set up a reseller, or change its terms
    description: "With `password` it creates an agency user; without, the user must exist and must not be staff. The user gets the role
      `agency_reseller`, whose counter operations reach only their own sales: any other order is refused as `unknown_order`. Their payments
      are charged to their agency funds, whatever the `tenders`, or refused as `insufficient_balance`. Their payouts need no
      shift, and hand over what their funds got back. They sell passes only to walk-ins, and no gift cards."
    permission: {zh: 设置代售点, en: Set up resellers, roles: []}
    audit: with_summary
    parameters: [&name {name: name, in: path, required: true, description: A username., schema: {type: string}}, CreateOnly]
    body: ResellerTerms
    responses:
      200: {description: The reseller., schema: Reseller}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getResellerStatement:
    route: GET /api/v1/admin/resellers/{name}/statement
    summary: Get a reseller's monthly statement
    permission: {zh: 查看代售点对账单, en: See the statements of resellers, roles: [finance, auditor]}
    queryName: AccountStatementQuery
    parameters:
      - *name
      - &month {name: month, in: query, required: false, description: "Such as `2026-12`; by default this month.", schema: {type: string}}
      - &format {name: format, in: query, required: false, description: For a file., schema: {type: string, enum: [csv, xlsx, pdf]}}
      - &lang {name: lang, in: query, required: false, description: Language of the file., schema: {type: string, enum: [zh, en], description: "Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."}}
    responses: &statement
      200:
        description: The statement. That of a month that is over never changes.
        schema: AccountStatement
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
    errors: *errors

  getOwnReseller:
    route: GET /api/v1/admin/counter/account
    summary: Get my terms and funds as a reseller
    permission: {zh: 查看本代售点的账户余额, en: See one's own account as a reseller, roles: []}
    audit: status_only
    responses:
      200: {description: The caller., schema: Reseller}
    errors: *errors

  listOwnResellerSales:
    route: GET /api/v1/admin/counter/account/sales
    summary: List my sales as a reseller
    permission: {zh: 查看本代售点的销售, en: List one's own sales as a reseller, roles: []}
    audit: status_only
    parameters:
      - {name: cursor, in: query, required: false, description: "`next_cursor` of the previous page.", schema: {type: string}}
    responses:
      200: {description: "Bookings, newest first.", schema: ResellerSales}
    errors: *errors

  getOwnStatement:
    route: GET /api/v1/admin/counter/account/statement
    summary: Get my monthly statement as a reseller
    permission: {zh: 查看本代售点的对账单, en: See one's own statements as a reseller, roles: []}
    audit: status_only
    queryName: AccountStatementQuery
    parameters: [*month, *format, *lang]
    responses: *statement
    errors: *errors

schemas:
  ResellerTerms:
    type: object
    required: [commission_rate]
    properties:
      password: {type: string, x-max-bytes: 1024, description: Of a new user.}
      company: {type: string, minLength: 0, x-max-bytes: 600, description: Stands on the statements.}
      commission_rate: &rate {type: integer, minimum: 0, maximum: 5000, description: "In hundredths of a percent: 750 is 7.5 %."}
      credit_limit: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: "In minor units; 0: prepaid only. Left out, it stays as it is."}
      active: {type: boolean, description: "Whether it may sell; by default true. It can always refund."}

  Reseller:
    type: object
    required: [user, company, commission_rate, active, balance, credit_limit, available, refunds_owed, owed_refunds]
    properties:
      user: {type: string}
      company: {type: string}
      commission_rate: *rate
      active: {type: boolean}
      balance: {$ref: Money, description: Negative while it owes money.}
      credit_limit: {$ref: Money}
      available: {$ref: Money, description: The sum of the two.}
      refunds_owed: {$ref: Money, description: "Refunds that its account has got and that it has yet to hand to passengers, with `payOutCash`."}
      owed_refunds:
        type: array
        description: The oldest 100 of them.
        items:
          type: object
          x-name: OwedRefund
          required: [booking_id, reference, since, amount]
          properties:
            booking_id: {type: string}
            reference: {type: string}
            since: {type: string, format: date-time}
            amount: {$ref: Money}

  Resellers:
    type: object
    required: [resellers]
    properties:
      resellers: {type: array, items: {$ref: Reseller}}

  ResellerSale:
    type: object
    required: [booking_id, reference, sold_at, paid, refunded, owed, commission, commission_rate, disrupted, order]
    properties:
      booking_id: {type: string}
      reference: {type: string}
      sold_at: {type: string, format: date-time}
      paid: {$ref: Money, description: "What the reseller was charged for it, less refunds."}
      refunded: {$ref: Money, description: "What has gone back to its account, whoever refunded it. The passenger collects it from the reseller."}
      owed: {$ref: Money, description: The part of `refunded` that is not handed over yet.}
      commission: {$ref: Money, description: On `paid`.}
      commission_rate: *rate
      disrupted: {type: boolean, description: "The operator has moved or refunded it, or offers a free refund or change."}
      order: {$ref: Order, description: Its current order. Names are masked.}

  ResellerSales:
    type: object
    required: [sales, next_cursor]
    properties:
      sales: {type: array, items: {$ref: ResellerSale}}
      next_cursor: {type: [string, "null"]}

  AccountStatement:
    type: object
    description: Each amount is what it adds to the balance, so sales are negative. An amount with fractions of a minor unit has `exponent` 4.
    required: [user, month, final, opening, sales, refunds, commission, payments, other, closing, lines, more]
    properties:
      user: {type: string}
      month: {type: string}
      final: {type: boolean, description: The month is over.}
      opening: {$ref: Money}
      sales: {$ref: Money}
      refunds: {$ref: Money}
      commission: {$ref: Money}
      payments: {$ref: Money, description: Recharges and top-ups.}
      other: {$ref: Money, description: "Corrections, deductions, and the fees and fares of tasks."}
      closing: {$ref: Money}
      lines:
        type: array
        description: The latest 1,000, oldest first.
        items:
          type: object
          x-name: AccountStatementLine
          required: [at, item, reference, amount]
          properties:
            at: {type: string, format: date-time}
            item: {type: string, enum: [sales, refunds, commission, payments, other]}
            reference: {type: string, description: "A booking's reference, or the remark of a payment."}
            amount: {$ref: Money}
      more: {type: boolean, description: The files have earlier lines too.}
