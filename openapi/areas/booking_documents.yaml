defaults:
  tag: order
  access: guest
  priority: order_read
  pool: none

operations:
  getBookingTicketsPdf:
    route: GET /api/v1/bookings/{reference}/tickets.pdf
    summary: Download a booking's valid tickets as a PDF
    permission: {zh: 下载预订的全部车票, en: Print a booking's tickets, roles: [customer]}
    parameters:
      - BookingReference
      - &lang
        name: lang
        in: query
        required: false
        description: Language of the file; the operator's default if absent.
        schema: {type: string, enum: [zh, en, de, fr, es]}
      - name: format
        in: query
        required: false
        description: "How the barcode is written, see docs/reference/barcode-format.md."
        schema: {type: string, enum: [CP1, U2], default: CP1}
      - {name: passenger, in: query, required: false, description: "A ticket's id: only the tickets of its passenger.", schema: {type: string, x-max-bytes: 64}}
    responses:
      200:
        description: A4, in order of travel, each ticket with its barcode.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  getBoardingPass:
    route: GET /api/v1/bookings/{reference}/boarding-pass.svg
    summary: Get the one barcode that boards a booking's tickets, as an Aztec code
    description: Refused with `unknown_ticket` unless the booking has `boarding_pass`.
    permission: {zh: 查看乘车凭证条码, en: View a boarding pass's barcode, roles: [customer]}
    parameters: [BookingReference]
    responses:
      200:
        description: "It has only the booking's id, and stays the same through changes; see docs/reference/barcode-format.md."
        content: {image/svg+xml: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unavailable]

  getBoardingPassesPdf:
    route: GET /api/v1/bookings/{reference}/boarding-passes.pdf
    summary: Download a booking's boarding passes as a PDF
    description: Refused like the barcode.
    permission: {zh: 下载乘车凭证, en: Print boarding passes, roles: [customer]}
    parameters: [BookingReference, *lang]
    responses:
      200:
        description: A4, one page for each journey.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  getBookingCalendar:
    route: GET /api/v1/bookings/{reference}/calendar.ics
    summary: Download a booking as a calendar file
    permission: {zh: 下载预订的行程日历, en: Download a booking's calendar file, roles: [customer]}
    pool: readers
    parameters: [BookingReference, *lang]
    responses:
      200:
        description: "iCalendar (RFC 5545), one event for each leg. An event keeps its UID through changes, and is cancelled when its leg is gone."
        content: {text/calendar: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  issueBookingInvoices:
    route: PUT /api/v1/bookings/{reference}/invoices
    summary: Issue the invoices for a booking
    description: One for each order that has tickets or fees, under the rules for an order's invoice. Refused with `unknown_ticket` if there is
      nothing to invoice and no earlier invoice.
    permission: {zh: 为预订开具收据, en: Request a booking's invoices, roles: [customer]}
    parameters: [BookingReference]
    body: InvoiceBuyer
    responses:
      200: {description: All invoices and credit notes of the booking., schema: BookingInvoices}
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listBookingInvoices:
    route: GET /api/v1/bookings/{reference}/invoices
    summary: List a booking's invoices and credit notes
    description: Once a booking has an invoice, refunds get credit notes and changes are invoiced to the same buyer, so the list adds up to what
      the booking has cost.
    permission: {zh: 查看预订的收据, en: List a booking's invoices, roles: [customer]}
    parameters: [BookingReference]
    responses:
      200: {description: Empty if none was requested., schema: BookingInvoices}
    errors: [Unauthenticated, NotFound, Unavailable]

  getBookingInvoicesPdf:
    route: GET /api/v1/bookings/{reference}/invoices.pdf
    summary: Download a booking's invoices and credit notes as a PDF
    permission: {zh: 下载预订的收据, en: Download a booking's invoices, roles: [customer]}
    parameters:
      - BookingReference
      - name: number
        in: query
        required: false
        description: Only this one.
        schema: {type: string, x-empty: absent}
    responses:
      200:
        description: A4, each on pages of its own.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unavailable]

schemas:
  BookingInvoices:
    type: object
    required: [invoices, can_request]
    properties:
      invoices: {type: array, items: {$ref: Invoice}, description: Oldest first.}
      can_request: {type: boolean, description: The booking has paid tickets or fees that can be invoiced.}
