defaults:
  tag: staff
  priority: browse
  pool: reports
  queuePriority: order_read

operations:
  getSalesReport:
    route: GET /api/v1/admin/reports/sales
    summary: Report tickets and revenue by day of sale
    description: "`totals` has tickets, revenue, orders, sold_tickets, refunded_tickets, changed_tickets, gross, refunded, fees and
      net_change_tickets. `by=train`, `line` and `carrier` take no channel, method or class. Each request is written to the audit log."
    permission: {zh: 查看销售报表, en: See the sales report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [period, class, train, line, carrier, channel, method], default: period, x-unchecked: [enum, default], x-empty: absent}
      - ReportCurrency
      - ReportChannel
      - ReportMethod
      - ReportClass
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getRevenueReport:
    route: GET /api/v1/admin/reports/revenue
    summary: Report revenue and fees as the ledger books them
    description: "`totals` has gross, change_difference, refunded, refund_fees, revenue, change_fees, fees, income and reversals. Each request
      is written to the audit log."
    permission: {zh: 查看收入报表, en: See the revenue report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [period, class, channel, method], default: period, x-unchecked: [enum, default], x-empty: absent}
      - ReportCurrency
      - ReportChannel
      - ReportMethod
      - ReportClass
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getRefundsReport:
    route: GET /api/v1/admin/reports/refunds
    summary: Report refunds and changes
    description: "`totals` has refunded_tickets, refunded, refund_fees, changed_tickets, change_fees, reversals and late_payments. Each request
      is written to the audit log."
    permission: {zh: 查看退改报表, en: See the refunds report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [period, cause, class, channel, method], default: period, x-unchecked: [enum, default], x-empty: absent}
      - ReportCurrency
      - ReportChannel
      - ReportMethod
      - ReportClass
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getChannelsReport:
    route: GET /api/v1/admin/reports/channels
    summary: Report sales by channel or payment method
    description: "`totals` has tickets, revenue, orders, gross, refunded and fees. Each request is written to the audit log."
    permission: {zh: 查看渠道报表, en: See the channels report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [channel, method], default: channel, x-unchecked: [enum, default], x-empty: absent}
      - ReportCurrency
      - ReportChannel
      - ReportMethod
      - ReportClass
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getTaxReport:
    route: GET /api/v1/admin/reports/tax
    summary: Report the tax contained in income
    description: "`totals` has income, net and tax, as recorded with the sales. Test sales count only if `method` names the sandbox. A row is one
      country's rate in one period. Each request is written
      to the audit log."
    permission: {zh: 查看税额报表, en: See the tax report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - ReportCurrency
      - ReportMethod
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getOriginDestinationReport:
    route: GET /api/v1/admin/reports/origin-destination
    summary: Report sales by pair of stations
    description: "`totals` has tickets, refunded_tickets and revenue. Each leg of a journey with changes counts for its own pair. Each request
      is written to the audit log."
    permission: {zh: 查看起讫站报表, en: See the origin and destination report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - ReportCurrency
      - ReportOrigin
      - ReportDestination
      - name: sort
        in: query
        required: false
        description: "`tickets` (the default, descending), `refunded_tickets` or `revenue`. A leading `-` sorts descending."
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getSegmentLoadReport:
    route: GET /api/v1/admin/reports/segment-load
    summary: Report the load of departures by day of travel
    description: "`totals` has load_permille, departures, sold_out and tickets. Empty departures count, and
      cancelled ones are left out. With `departure`, the rows are its segments and `totals` has load_permille, peak_permille and seats.
      Each request is written to the audit log."
    permission: {zh: 查看区间客座率报表, en: See the load report, roles: [dispatcher, finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [departure, period], default: departure, x-unchecked: [enum, default], x-empty: absent}
      - {name: train, in: query, required: false, description: A train number., schema: {type: string, x-max-bytes: 64}}
      - {name: departure, in: query, required: false, description: The id of a departure., schema: {type: string, x-empty: absent}}
      - name: class
        in: query
        required: false
        description: "With `departure`: the code of a class."
        schema: {type: string, x-empty: absent}
      - name: sort
        in: query
        required: false
        description: For departures `peak_permille` (the default, descending) or `load_permille`; otherwise any of `columns`. A leading `-` sorts
          descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getUnmetDemandReport:
    route: GET /api/v1/admin/reports/unmet-demand
    summary: Report waitlist passengers who were not served
    description: Passengers count on the day their deposit was paid, under their first choice. `totals` has unmet, requested, served, waiting,
      expired and withdrawn; with a station filter only unmet, requested and waiting. Searches and sold-out refusals are not counted. Each
      request is written to the audit log.
    permission: {zh: 查看未满足需求报表, en: See the unmet demand report, roles: [dispatcher, finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [pair, period], default: pair, x-unchecked: [enum, default], x-empty: absent}
      - ReportOrigin
      - ReportDestination
      - name: sort
        in: query
        required: false
        description: For pairs `unmet` (the default, descending), `requested` or `waiting`; otherwise any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getProductsReport:
    route: GET /api/v1/admin/reports/products
    summary: Report sales by product or passenger type
    description: "`totals` has tickets, revenue and gift_cards. A row is a fare, an extra, a pass, the rides with a pass, or a gift card.
      Each request is written to the audit log."
    permission: {zh: 查看产品报表, en: See the products report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [product, passenger_type], default: product, x-unchecked: [enum, default], x-empty: absent}
      - ReportCurrency
      - ReportChannel
      - ReportMethod
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getVouchersReport:
    route: GET /api/v1/admin/reports/vouchers
    summary: Report the movements and the outstanding balance of vouchers
    description: "`totals` has gift_cards, goodwill, credited, returned, redeemed, voided, outstanding and imported. Each request is written to the audit log."
    permission: {zh: 查看代金券报表, en: See the vouchers report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - ReportCurrency
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getTendersReport:
    route: GET /api/v1/admin/reports/tenders
    summary: Report what staff took and paid out, by tender
    description: "`totals` has taken, voided, paid_out and takings. Each request is written to the audit log."
    permission: {zh: 查看收款方式报表, en: See the tenders report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - ReportCurrency
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [tender, period], default: tender, x-unchecked: [enum, default], x-empty: absent}
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getStaffReport:
    route: GET /api/v1/admin/reports/staff
    summary: Report each employee's voids, refunds and goodwill
    description: "`totals` has voids, voided, refunds, refunded, waived and goodwill_given. Each request is written to the audit log."
    permission: {zh: 查看员工报表, en: See the staff report, roles: [finance, auditor]}
    audit: status_only
    queryName: ReportQuery
    parameters:
      - ReportFrom
      - ReportUntil
      - ReportPeriod
      - ReportCurrency
      - name: by
        in: query
        required: false
        description: What a row stands for.
        schema: {type: string, enum: [employee, period], default: employee, x-unchecked: [enum, default], x-empty: absent}
      - name: sort
        in: query
        required: false
        description: Any of `columns`. A leading `-` sorts descending.
        schema: {type: string}
      - ReportCursor
      - ReportLimit
      - ReportFormat
      - ReportLanguage
      - ReportHeadings
    responses:
      200:
        description: The report.
        schema: Report
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listReportSchedules:
    route: GET /api/v1/admin/report-schedules
    summary: List the reports that are mailed regularly
    description: There are at most 100, so the list has no pages.
    permission: {zh: 查看报表定时发送任务, en: List report schedules, roles: [finance, auditor]}
    audit: status_only
    responses:
      200: {description: "All schedules, oldest first.", schema: ReportSchedules}
    errors: [Unauthenticated, Forbidden, Unavailable]

  putReportSchedule:
    route: PUT /api/v1/admin/report-schedules/{id}
    summary: Create or replace a report schedule
    description: The caller becomes its owner, and must be allowed to read the report. The first email covers the current period, and is sent
      after it has ended.
    permission: {zh: 创建或修改报表定时发送任务, en: Create or change a report schedule, roles: [finance]}
    audit: without_bodies
    parameters: [ReportScheduleId]
    body: NewReportSchedule
    responses:
      200: {description: The schedule., schema: ReportSchedule}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  deleteReportSchedule:
    route: DELETE /api/v1/admin/report-schedules/{id}
    summary: Delete a report schedule
    permission: {zh: 删除报表定时发送任务, en: Delete a report schedule, roles: [finance]}
    audit: without_bodies
    parameters: [ReportScheduleId]
    responses:
      204: {description: It is deleted.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  sendScheduledReport:
    route: POST /api/v1/admin/report-schedules/{id}/send
    summary: Mail the last ended period now
    description: The regular emails are not affected. The caller must be allowed to read the report. A repeat of the schedule's latest request,
      by its Idempotency-Key, sends nothing.
    permission: {zh: 立即发送定时报表, en: Send a scheduled report now, roles: [finance]}
    audit: without_bodies
    parameters: [ReportScheduleId, IdempotencyKey]
    responses:
      202: {description: The emails are queued durably., schema: ReportDays}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

schemas:
  ReportName:
    type: string
    enum: [sales, revenue, refunds, segment-load, origin-destination, channels, unmet-demand, tax, products, vouchers, tenders, staff]

  ReportLabel:
    type: object
    required: [code, name, name_en]
    properties:
      code: {type: string, description: Empty if the value is unknown or does not apply.}
      name: {type: string}
      name_en: {type: string}

  ReportFigures:
    x-rendered: true  # each report chooses its fields and their order at run time
    type: object
    description: Each report has some of these fields. A refund or change counts on the day on which it was made.
    properties:
      from: {type: string, format: date}
      until: {type: string, format: date}
      date: {type: string, format: date}
      channel: {$ref: ReportLabel}
      method: {$ref: ReportLabel}
      class: {$ref: ReportLabel}
      cause: {$ref: ReportLabel}
      product: {$ref: ReportLabel}
      kind: {$ref: ReportLabel, description: "`fare`, `extra`, `pass`, `pass_ride` or `gift_card`."}
      passenger_type: {$ref: ReportLabel}
      tender: {$ref: ReportLabel}
      employee: {$ref: ReportLabel, description: Their account id and username.}
      origin: {oneOf: [{$ref: ReportLabel}, {type: "null"}]}
      destination: {oneOf: [{$ref: ReportLabel}, {type: "null"}]}
      train: {type: string}
      departure_id: {type: string}
      tickets:
        type: integer
        description: "sold_tickets - refunded_tickets + net_change_tickets. For load: the valid tickets of the departures."
      orders: {type: integer, description: "Orders that were ticketed, without those of changes and gift cards."}
      sold_tickets: {type: integer, description: Their tickets.}
      refunded_tickets: {type: integer, description: Tickets refunded.}
      changed_tickets: {type: integer, description: "Tickets given back in changes, also when the operator moved them, but not for other extras."}
      net_change_tickets:
        type: integer
        description: Tickets issued in changes, less changed_tickets. A change adds tickets if it has more legs than it replaces, or rebooks a
          leg that was cancelled and refunded.
      gross: {$ref: Money, description: "The prices of sold_tickets, with their extras, and of passes."}
      change_difference: {$ref: Money, description: "The prices of new tickets in changes, less those of the old ones."}
      refunded: {$ref: Money, description: What refunds gave back to buyers.}
      refund_fees: {$ref: Money, description: What refunds kept.}
      change_fees: {$ref: Money, description: What changes kept.}
      fees: {$ref: Money, description: "refund_fees + change_fees: the movement of the ledger account `fees`."}
      revenue:
        $ref: Money
        description: "gross + change_difference - refunded - refund_fees: the movement of the ledger account `revenue`."
      income: {$ref: Money, description: revenue + fees.}
      reversals:
        $ref: Money
        description: "Lost to disputes and to refunds made at the provider: the movement of the ledger account `reversals`, negated. Not taken off
          revenue."
      late_payments:
        $ref: Money
        description: Payments that arrived after their order had ended, and go back in full. Never revenue.
      units: {type: integer, description: "Units of a product that were sold, less those given back."}
      gift_cards: {$ref: Money, description: "Gift cards sold, less those refunded. Not revenue."}
      goodwill: {$ref: Money, description: Vouchers that staff issued.}
      imported: {$ref: Money, description: Opening balances of vouchers.}
      credited: {$ref: Money, description: Refunds given as credit.}
      returned: {$ref: Money, description: What went back to the vouchers that had paid it.}
      redeemed: {$ref: Money, description: What vouchers paid.}
      voided: {$ref: Money, description: Voucher balances or counter payments that staff voided.}
      taken: {$ref: Money, description: What staff took.}
      paid_out: {$ref: Money, description: "What they paid out, without voids."}
      takings: {$ref: Money, description: taken - voided - paid_out.}
      voids: {type: integer, description: Sales that staff voided.}
      refunds: {type: integer, description: "Refunds that staff made, one for each order."}
      waived: {$ref: Money, description: The part of refunded for which staff waived the rules.}
      goodwill_given: {$ref: Money, description: "Vouchers that staff issued, fees that they gave back, and what they added to balances."}
      outstanding: {$ref: Money, description: "What all vouchers are worth at the end of `until`: the balance of the ledger account `vouchers`."}
      tax_permille: {type: integer, description: The tax rate in thousandths.}
      tax_country: {type: string, minLength: 0, description: "The country whose tax it is, as an ISO 3166-1 code. Empty for sales that are not subject to tax."}
      net: {$ref: Money, description: Income without tax.}
      tax: {$ref: Money, description: The tax that income contains.}
      unmet: {type: integer, description: requested - served.}
      requested: {type: integer, description: Passengers who joined the waitlist.}
      served: {type: integer, description: Those who got seats.}
      waiting: {type: integer, description: Those who still wait.}
      expired: {type: integer, description: Those whose request ended without seats.}
      withdrawn: {type: integer, description: Those who cancelled.}
      departures: {type: integer, description: Departures that run and have had a booking or an operation.}
      sold_out: {type: integer, description: Those with at least as many passengers as seats on some segment.}
      passengers: {type: integer, description: Seated and standing passengers on the segment.}
      seats: {type: integer, description: Seats and berths.}
      peak_permille:
        type: [integer, "null"]
        description: Passengers on the busiest segment, of seats. In thousandths; null without seats.
      load_permille:
        type: [integer, "null"]
        description: Passenger segments, of seat segments. In thousandths; null without seats.

  Report:
    type: object
    required: [report, from, until, period, by, up_to_date, currency, currencies, totals, series, columns, rows, next_cursor]
    properties:
      report: {$ref: ReportName}
      from: {type: string, format: date}
      until: {type: string, format: date}
      period: {type: string, enum: [day, week, month]}
      by: {type: string, enum: [period, channel, method, class, cause, train, pair, departure, product, passenger_type, tender, employee, line, carrier]}
      up_to_date:
        type: boolean
        description: "False while the sums are catching up with the journal: recent sales may be missing."
      currency: {type: string}
      currencies:
        type: array
        items: {type: string}
        description: The currencies that were sold or refunded in the range.
      subject: {type: string, description: "With `departure`: its train number and date."}
      totals: {$ref: ReportFigures}
      series:
        type: array
        items: {$ref: ReportFigures}
        description: The totals of each period, with its `from` and `until`.
      columns:
        type: array
        items: {type: string}
        description: The fields of each row, in the order of the exported file.
      rows: {type: array, items: {$ref: ReportFigures}}
      next_cursor: {type: [string, "null"]}

  ReportDays:
    type: object
    required: [from, until]
    properties:
      from: {type: string, format: date}
      until: {type: string, format: date}

  NewReportSchedule:
    type: object
    additionalProperties: false
    required: [name, report, frequency, format, lang, recipients]
    properties:
      name: {type: string, minLength: 1, maxLength: 80, x-max-bytes: 320}
      report: {$ref: ReportName}
      frequency: {type: string, enum: [daily, weekly, monthly]}
      format: {type: string, enum: [csv, xlsx, pdf]}
      lang: {type: string, enum: [zh, en]}
      recipients: {type: array, items: {type: string, x-empty: allowed}, minItems: 1, maxItems: 20, description: Email addresses.}

  ReportSchedule:
    type: object
    required: [schedule_id, name, report, frequency, format, lang, recipients, owner, status, next_period, last_sent_at]
    properties:
      schedule_id: {type: string}
      name: {type: string}
      report: {$ref: ReportName}
      frequency: {type: string, enum: [daily, weekly, monthly]}
      format: {type: string, enum: [csv, xlsx, pdf]}
      lang: {type: string, enum: [zh, en]}
      recipients: {type: array, items: {type: string}}
      owner: {type: [string, "null"], description: The username of who saved it last.}
      status:
        type: string
        enum: [active, stopped]
        description: "`stopped` while its owner may not read the report or keep schedules."
      next_period: {$ref: ReportDays, description: "What it mails next, on the morning after `until`."}
      last_sent_at: {type: [string, "null"], format: date-time}

  ReportSchedules:
    type: object
    required: [schedules, can_send]
    properties:
      schedules: {type: array, items: {$ref: ReportSchedule}}
      can_send: {type: boolean, description: False if no mail server is set up.}
