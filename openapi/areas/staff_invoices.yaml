defaults:
  tag: staff
  priority: order_read
  pool: none
  audit: without_bodies

operations:
  issueAnyInvoices:
    route: PUT /api/v1/admin/bookings/{reference}/invoices
    summary: Issue the invoices for any booking
    description: Under the same rules as the buyer's own request.
    permission: {zh: 为任何预订开具收据, en: Issue invoices for any booking, roles: [clerk, support, finance]}
    parameters: [BookingReference]
    body: InvoiceBuyer
    responses:
      200: {description: All invoices and credit notes of the booking., schema: BookingInvoices}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listAnyInvoices:
    route: GET /api/v1/admin/bookings/{reference}/invoices
    summary: List the invoices and credit notes of any booking
    permission: {zh: 查看任何预订的收据, en: List the invoices of any booking, roles: [clerk, support, finance, auditor]}
    parameters: [BookingReference]
    responses:
      200: {description: All invoices and credit notes of the booking., schema: BookingInvoices}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  printAnyInvoices:
    route: GET /api/v1/admin/bookings/{reference}/invoices.pdf
    summary: Download the invoices and credit notes of any booking as a PDF
    permission: {zh: 下载任何预订的收据, en: Download the invoices of any booking, roles: [clerk, support, finance, auditor]}
    parameters:
      - BookingReference
      - {name: number, in: query, required: false, description: Only this one., schema: {type: string, x-empty: absent}}
    responses:
      200:
        description: A4, each on pages of its own.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  listIssuedInvoices:
    route: GET /api/v1/admin/invoices
    summary: List all invoices and credit notes
    permission: {zh: 查看已开具的全部收据, en: List all issued invoices, roles: [finance, auditor]}
    pool: console
    parameters:
      - {name: limit, in: query, required: false, description: Page size., schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      - {name: cursor, in: query, required: false, description: "`next_cursor` of the page before.", schema: {type: string}}
    responses:
      200: {description: "A page of them, newest first.", schema: IssuedInvoices}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

schemas:
  IssuedInvoices:
    type: object
    required: [invoices, next_cursor]
    properties:
      invoices: {type: array, items: {$ref: Invoice}}
      next_cursor: {type: [string, "null"]}
