defaults:
  tag: staff
  priority: order_read
  pool: reports

operations:
  getChartOfAccounts:
    route: GET /api/v1/admin/accounting/chart
    summary: Get the account numbers and tax codes of the postings
    permission: {zh: 查看会计科目, en: View the chart of accounts, roles: [finance, auditor]}
    audit: status_only
    pool: console
    responses:
      200: {description: "Every account, and every tax rate that has a code, was used or is in the catalog.", schema: ChartOfAccounts}
    errors: [Unauthenticated, Forbidden, Unavailable]

  putChartOfAccounts:
    route: PUT /api/v1/admin/accounting/chart
    summary: Replace the account numbers and tax codes
    description: They apply to every month that is not closed. What is left out gets its default.
    permission: {zh: 修改会计科目, en: Edit the chart of accounts, roles: [finance]}
    audit: status_only
    pool: console
    body:
      required: true
      schema:
        x-name: ChartInput
        type: object
        required: [accounts, tax_codes]
        additionalProperties: false
        properties:
          accounts:
            type: array
            maxItems: 100
            items:
              x-name: ChartAccountInput
              type: object
              required: [role, number]
              additionalProperties: false
              properties:
                role: {type: string, x-max-bytes: 64}
                number: &code {type: string, minLength: 0, x-max-bytes: 200}
          tax_codes: {type: array, maxItems: 200, items: {$ref: TaxCode}}
    responses:
      200: {description: The chart., schema: ChartOfAccounts}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listAccountingMonths:
    route: GET /api/v1/admin/accounting/months
    summary: List the accounting months
    permission: {zh: 查看账期, en: List the accounting months, roles: [finance, auditor]}
    pool: console
    responses:
      200:
        description: From the current month back to the first with a sale, at most 240.
        schema:
          x-name: AccountingMonths
          type: object
          required: [months]
          properties:
            months: {type: array, items: {$ref: AccountingMonth}}
    errors: [Unauthenticated, Forbidden, Unavailable]

  getAccountingMonth:
    route: GET /api/v1/admin/accounting/months/{month}
    summary: Get a month's totals by account, and its tax
    permission: {zh: 查看月度科目汇总, en: View a month's totals by account, roles: [finance, auditor]}
    parameters: [&month {name: month, in: path, required: true, description: "Such as `2027-01`.", schema: {type: string}}]
    responses:
      200: {description: The month., schema: AccountingMonthTotals}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  closeAccountingMonth:
    route: POST /api/v1/admin/accounting/months/{month}/closing
    summary: Close a month
    description: The month keeps today's account numbers and tax codes, so its export never changes. Refused with `month_still_running` before its end.
    permission: {zh: 月末结账, en: Close a month, roles: [finance]}
    audit: with_response
    askedAgain: same
    pool: console
    parameters: [*month]
    body: Empty
    responses:
      200: {description: "The month, closed.", schema: AccountingMonth}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  exportAccountingMonth:
    route: GET /api/v1/admin/accounting/months/{month}/export.zip
    summary: Download a month's postings, tax summary and invoices
    permission: {zh: 导出月度账务, en: Download a month's export, roles: [finance, auditor]}
    audit: status_only
    parameters:
      - *month
      - {name: lang, in: query, required: false, description: The language of the Excel file., schema: {type: string, enum: [zh, en]}}
    responses:
      200: {description: A zip archive., content: {application/zip: {schema: {type: string, format: binary}}}}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, Unprocessable, Unavailable]

schemas:
  TaxCode:
    type: object
    required: [country, permille, code]
    additionalProperties: false
    properties:
      country: {type: string, x-max-bytes: 8}
      permille: {type: integer, minimum: 0, maximum: 500}
      code: *code
      tax_account: {<<: *code, description: "In place of the account `tax`, for this rate."}
      revenue_account: {<<: *code, description: "In place of the accounts `fares`, `extras` and `passes`, for this rate."}

  ChartOfAccounts:
    type: object
    required: [accounts, tax_codes]
    properties:
      accounts:
        type: array
        items:
          x-name: ChartAccount
          type: object
          required: [role, type, name_zh, name_en, number, default_number]
          properties:
            role: {type: string, description: What the account is for; the same for every operator.}
            type: &type {type: string, enum: [asset, liability, equity, revenue, expense]}
            name_zh: {type: string}
            name_en: {type: string}
            number: {type: string}
            default_number: {type: string}
      tax_codes: {type: array, items: {$ref: TaxCode}}

  AccountingMonth:
    type: object
    required: [month, status]
    properties:
      month: {type: string}
      status: {type: string, enum: [running, over, closed]}
      closed_at: {type: string, format: date-time}
      closed_by: {type: string, description: A username.}

  AccountingMonthTotals:
    type: object
    required: [month, entries, accounts, tax]
    properties:
      month: {$ref: AccountingMonth}
      entries: {type: integer, format: int64}
      accounts:
        type: array
        items:
          x-name: AccountTotal
          type: object
          required: [role, type, name_zh, name_en, number, debit, credit]
          properties:
            role: {type: string}
            type: *type
            name_zh: {type: string}
            name_en: {type: string}
            number: {type: string}
            debit: {$ref: Money}
            credit: {$ref: Money}
      tax:
        type: array
        items:
          x-name: TaxTotal
          type: object
          required: [country, permille, code, net, tax]
          properties:
            country: {type: string, minLength: 0, description: Empty for sales that are not subject to tax.}
            permille: {type: integer}
            code: {type: string, minLength: 0}
            net: {$ref: Money}
            tax: {$ref: Money}
