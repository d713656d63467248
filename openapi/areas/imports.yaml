defaults:
  tag: staff
  priority: order_read
  pool: console

operations:
  getImportTemplate:
    route: GET /api/v1/admin/imports/{kind}/template
    summary: Download the empty table of an import
    permission: {zh: 下载迁入模板, en: Download a template for moving in, roles: []}
    parameters:
      - &kind {name: kind, in: path, required: true, schema: {type: string, enum: [bookings, passes, customers, vouchers]}}
      - {name: format, in: query, required: false, schema: {type: string, enum: [csv, xlsx], default: csv}}
    responses:
      200:
        description: A file with the headings.
        content:
          text/csv: &binary {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: *binary
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  previewImport:
    route: POST /api/v1/admin/imports/{kind}/preview
    summary: Check a file from a former system
    description: Changes nothing. The body is a CSV file or an .xlsx workbook (docs/console/moving-in.md).
    permission: {zh: 预览迁入数据, en: Preview a file for moving in, roles: []}
    audit: with_summary
    askedAgain: same
    bodyLimit: 33554432
    parameters: [*kind]
    body: &file {required: true, content: {application/octet-stream: *binary}}
    responses:
      200: {description: What an import would do., schema: ImportResult}
    errors: &errors [Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, Unprocessable, Unavailable]

  runImport:
    route: POST /api/v1/admin/imports/{kind}
    summary: Import bookings, passes, customers or vouchers as opening balances
    description: "With a problem in any row, nothing is imported and `imported` is false. What an earlier import brought is skipped.
      If an order fails while the others are being confirmed, `imported` is true, `problems` names it, and `added` and `value` leave it out.
      After a 503 or a lost response, send the file again to finish the import."
    permission: {zh: 迁入订单、通票、客户和代金券, en: "Import bookings, passes, customers and vouchers", roles: []}
    audit: with_summary
    askedAgain: same
    bodyLimit: 33554432
    parameters:
      - *kind
      - name: notify
        in: query
        required: false
        description: Whether the buyers of the added bookings and passes get an email with their tickets.
        schema: {type: boolean, default: false}
    body: *file
    responses:
      200: {description: "What was imported, or why nothing was.", schema: ImportResult}
    errors: *errors

schemas:
  ImportResult:
    type: object
    required: [imported, rows, added, existing, value, problem_count, problems, ignored_columns, sample]
    properties:
      imported: {type: boolean, description: "False in a preview, and if a problem prevented the import."}
      rows: {type: integer}
      added: {type: integer, description: "The bookings, passes, customers or vouchers that are new."}
      existing: {type: integer, description: "Those that are there already, and stay as they are."}
      value: {$ref: Money, description: "The opening balance of the new ones, with tax."}
      problem_count: {type: integer}
      problems: {type: array, items: {$ref: ImportProblem}, description: "At most 10,000, by line."}
      ignored_columns: {type: array, items: {type: string}, description: Headings that the table does not have.}
      sample: {type: array, items: {$ref: ImportSampleRow}, description: How the first ten new rows were read.}

  ImportSampleRow:
    type: object
    required: [line, reference, name]
    properties:
      line: {type: integer}
      reference: {type: string, description: "A customer's email address. Empty for a voucher."}
      name: {type: string}
      value: {$ref: Money, description: "A ticket's price, or what is left of a pass or voucher."}
      ride: {$ref: ImportSampleRide}
      pass: {$ref: ImportSamplePass}

  ImportSampleRide:
    type: object
    required: [service, departs_at, from, to, seat]
    properties:
      service: {type: string}
      departs_at: {type: string, format: date-time, description: In the local time of the station.}
      from: {type: string, description: The station's name.}
      to: {type: string}
      seat: {type: string, description: "After its coach and a slash, if there are several. Empty for any free seat."}

  ImportSamplePass:
    type: object
    required: [product, first_day, last_day]
    properties:
      product: {type: string, description: Its code.}
      first_day: {type: string, format: date, description: Today at the earliest.}
      last_day: {type: string, format: date}

  ImportProblem:
    type: object
    required: [line, column, value, code, detail, detail_zh]
    properties:
      line: {type: integer, description: "From 1, as in a spreadsheet. 0: the whole file."}
      column: {type: string, description: Empty for a whole row.}
      value: {type: string, description: Empty for voucher codes and document numbers.}
      code: {type: string, description: A code from docs/reference/errors.md.}
      detail: {type: string}
      detail_zh: {type: string}
