defaults:
  tag: staff
  pool: agency

operations:
  listBillingAccounts:
    route: GET /api/v1/admin/billing-accounts
    summary: List the customers who pay later
    permission: {zh: 查看月结客户, en: List billing accounts, roles: [finance, auditor]}
    responses:
      200: {description: By name., schema: BillingAccounts}
    errors: &errors [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  createBillingAccount:
    route: POST /api/v1/admin/billing-accounts
    summary: Set up a customer who pays later
    permission: {zh: 添加月结客户, en: Add billing accounts, roles: [finance]}
    audit: with_summary
    parameters: [IdempotencyKey]
    body: BillingTerms
    responses:
      201: {description: The account., schema: BillingAccount}
    errors: &changeErrors [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getBillingAccount:
    route: GET /api/v1/admin/billing-accounts/{number}
    summary: Get a billing account with its invoices and payments
    permission: {zh: 查看月结客户的账单和付款, en: See the invoices and payments of billing accounts, roles: [finance, auditor]}
    parameters: [&number {name: number, in: path, required: true, description: The customer number., schema: {type: string}}]
    responses: &details
      200: {description: The account., schema: BillingAccountDetails}
    errors: *errors

  updateBillingAccount:
    route: PUT /api/v1/admin/billing-accounts/{number}
    summary: Replace the address and terms of a billing account
    description: Issued invoices keep their address and due date. The limit may be below what the customer owes.
    permission: {zh: 修改月结客户, en: Edit billing accounts, roles: [finance]}
    audit: with_summary
    parameters: [*number]
    body: BillingTerms
    responses:
      200: {description: The account., schema: BillingAccount}
    errors: *changeErrors

  getBillingStatement:
    route: GET /api/v1/admin/billing-accounts/{number}/statement
    summary: Get a billing account's monthly statement
    permission: {zh: 查看月结客户的对账单, en: See the statements of billing accounts, roles: [finance, auditor]}
    queryName: BillingStatementQuery
    parameters:
      - *number
      - {name: month, in: query, required: false, description: "Such as `2026-12`; by default this month.", schema: {type: string}}
      - {name: format, in: query, required: false, description: For a file., schema: {type: string, enum: [csv, xlsx, pdf]}}
      - {name: lang, in: query, required: false, description: Language of the file., schema: {type: string, enum: [zh, en], default: en}}
    responses:
      200:
        description: The statement, whose `user` is the customer number. That of a month that is over never changes.
        schema: AccountStatement
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
    errors: *errors

  recordBillingPayment:
    route: POST /api/v1/admin/billing-accounts/{number}/payments
    summary: Record money that a customer has paid into the bank
    description: It settles the invoice whose number is in its `reference`, and otherwise the oldest open ones.
    permission: {zh: 登记月结客户的付款, en: Record the payments of billing accounts, roles: [finance]}
    audit: with_summary
    parameters: [*number, IdempotencyKey]
    body: NewBillingPayment
    responses: *details
    errors: *changeErrors

  reverseBillingPayment:
    route: POST /api/v1/admin/billing-accounts/{number}/payments/{payment}/reversal
    summary: Reverse a payment that was recorded by mistake
    description: The statement and the postings get an entry of today. The payment's own entry stays.
    permission: {zh: 冲销月结客户的付款, en: Reverse the payments of billing accounts, roles: [finance]}
    audit: with_summary
    askedAgain: same
    parameters: [*number, {name: payment, in: path, required: true, description: Its `payment_id`., schema: {type: string}}]
    body: Empty
    responses: *details
    errors: *changeErrors

  issueMonthlyInvoices:
    route: POST /api/v1/admin/billing-invoices
    summary: Issue the invoices for the months that are over
    description: Each month with sales or refunds gets one invoice, or a credit note if its total is negative. It is emailed if the account has an address.
    permission: {zh: 开具月度账单, en: Issue monthly invoices, roles: [finance]}
    audit: with_summary
    askedAgain: same
    pool: agency_exports
    body: MonthlyInvoiceRun
    responses:
      200: {description: Those that this request has issued., schema: MonthlyInvoices}
    errors: *changeErrors

  getMonthlyInvoiceFile:
    route: GET /api/v1/admin/billing-invoices/{number}
    summary: Download a monthly invoice or credit note
    permission: {zh: 下载月度账单, en: Download monthly invoices, roles: [finance, auditor]}
    pool: printers
    parameters:
      - {name: number, in: path, required: true, description: The invoice's number., schema: {type: string}}
      - {name: format, in: query, required: false, description: "`xml` is UBL 2.1 by EN 16931.", schema: {type: string, enum: [pdf, xml], default: pdf}}
    responses:
      200:
        description: The file.
        content:
          application/pdf: {schema: {type: string, format: binary}}
          application/xml: {schema: {type: string, format: binary}}
    errors: *errors

  listChargeableAccounts:
    route: GET /api/v1/admin/counter/billing-accounts
    summary: List the billing accounts that a sale can be charged to
    permission: {zh: 查看可挂账的客户, en: List the accounts that can be charged, roles: [clerk]}
    audit: status_only
    pool: counter
    responses:
      200: {description: "Those that are active, by name.", schema: ChargeableAccounts}
    errors: *errors

  chargeBillingAccount:
    route: POST /api/v1/admin/counter/orders/{id}/charge
    summary: Charge an unpaid order to a billing account
    description: "For tickets, a change or a pass. Beyond the credit limit it is refused as `insufficient_balance`, with `available` and `missing`.
      Refunds go back to the account."
    permission: {zh: 挂账售票, en: Charge an order to an account, roles: [clerk]}
    audit: status_only
    pool: counter
    parameters: [OrderId, IdempotencyKey]
    body: AccountCharge
    responses:
      200:
        description: The order, with its tickets.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: *changeErrors

schemas:
  BillingTerms:
    type: object
    required: [buyer, credit_limit, days_to_pay]
    properties:
      buyer: {$ref: InvoiceBuyer, description: Whom invoices are addressed to. It needs an `address`.}
      email: {type: string, x-empty: absent, maxLength: 254, description: Where invoices are sent.}
      credit_limit: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: "In minor units: how much it may owe, invoiced or not."}
      days_to_pay: &days {type: integer, minimum: 0, maximum: 365, description: From an invoice's date to its due date.}
      active: {type: boolean, description: "Whether sales can be charged to it; by default true. Refunds always go back to it."}

  BillingAccount:
    type: object
    required: [number, name, address, country, tax_number, email, language, credit_limit, days_to_pay, active, balance, available, open, overdue, invoice_due]
    properties:
      number: {type: string, description: The customer number.}
      name: {type: string}
      address: {type: string}
      country: {type: string}
      tax_number: {type: string}
      email: {type: string}
      language: {type: string, enum: [zh, en, de, fr, es]}
      credit_limit: {$ref: Money}
      days_to_pay: *days
      active: {type: boolean}
      balance: {$ref: Money, description: "Negative while it owes money, invoiced or not."}
      available: {$ref: Money, description: The balance plus the credit limit.}
      open: {$ref: Money, description: What is unpaid of its invoices.}
      overdue: {$ref: Money, description: The part of `open` that is past its due date.}
      invoice_due: {type: boolean, description: A month that is over has yet to be invoiced.}

  BillingAccounts:
    type: object
    required: [accounts]
    properties:
      accounts: {type: array, items: {$ref: BillingAccount}}

  BillingAccountDetails:
    type: object
    required: [account, invoices, payments]
    properties:
      account: {$ref: BillingAccount}
      invoices: {type: array, items: {$ref: MonthlyInvoice}, description: Newest first.}
      payments:
        type: array
        description: The latest 1,000, newest first.
        items:
          type: object
          x-name: BillingPayment
          required: [payment_id, date, amount, reference, recorded_at, reversed]
          properties:
            payment_id: {type: string}
            date: {type: string, format: date}
            amount: {$ref: Money}
            reference: {type: string}
            recorded_at: {type: string, format: date-time}
            reversed: {type: boolean}

  NewBillingPayment:
    type: object
    required: [date, amount, reference]
    properties:
      date: {type: string, format: date, description: When the money arrived; not in the future. The statement has it on the day that it is recorded.}
      amount: {type: integer, format: int64, minimum: -10000000000, maximum: 10000000000, description: "In minor units. Negative for credit that you have paid back, up to the balance."}
      reference: {type: string, maxLength: 100, description: As on the bank statement.}

  MonthlyInvoiceRun:
    type: object
    properties:
      account: {type: string, maxLength: 10, description: "A customer number. Left out: all accounts."}

  MonthlyInvoice:
    type: object
    required: [number, kind, account, month, date, due_date, total, open, overdue, emailed]
    properties:
      number: {type: string}
      kind: {type: string, enum: [invoice, credit_note]}
      account: {type: string, description: The customer number.}
      month: {type: string, description: Such as `2026-12`.}
      date: {type: string, format: date}
      due_date: {type: string, format: date}
      total: {$ref: Money, description: Negative for a credit note.}
      open: {$ref: Money, description: What payments and credit notes have left of it.}
      overdue: {type: boolean}
      emailed: {type: boolean, description: It was queued for the account's email address.}

  MonthlyInvoices:
    type: object
    required: [invoices]
    properties:
      invoices: {type: array, items: {$ref: MonthlyInvoice}}

  ChargeableAccounts:
    type: object
    required: [accounts]
    properties:
      accounts:
        type: array
        items:
          type: object
          x-name: ChargeableAccount
          required: [number, name]
          properties:
            number: {type: string}
            name: {type: string}

  AccountCharge:
    type: object
    required: [account]
    properties:
      account: {type: string, maxLength: 10, description: A customer number.}
