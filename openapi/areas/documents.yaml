defaults:
  pool: none

operations:
  getTicketKeys:
    route: GET /api/v1/ticket-keys
    tag: sale
    summary: Get the public keys that verify ticket barcodes
    access: public
    cache: shared
    parameters: []
    responses:
      200:
        description: The keys in use, the newest first.
        headers: {ETag: {description: The ETag of the response., schema: {type: string}}}
        schema: TicketKeys
      304: {description: Not changed since the ETag in If-None-Match.}

  getTicketQr:
    route: GET /api/v1/orders/{id}/tickets/{n}/qr.svg
    tag: order
    summary: Get a ticket's signed barcode as a QR code
    access: guest
    permission: {zh: 查看车票二维码, en: View a ticket's QR code, roles: [customer]}
    priority: order_read
    queryName: TicketCodeQuery
    parameters:
      - OrderId
      - name: n
        in: path
        required: true
        description: Which ticket, from 1.
        schema: {type: integer, minimum: 1, maximum: 252}
    responses:
      200:
        description: "What a gate reads, see docs/reference/barcode-format.md: ticket, journey and seat, nothing about the person."
        content: {image/svg+xml: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unavailable]

  getTicketAztec:
    route: GET /api/v1/orders/{id}/tickets/{n}/aztec.svg
    tag: order
    summary: Get a ticket's signed barcode as an Aztec code
    access: guest
    permission: {zh: 查看车票条码, en: View a ticket's barcode, roles: [customer]}
    priority: order_read
    queryName: TicketCodeQuery
    parameters:
      - OrderId
      - name: n
        in: path
        required: true
        description: Which ticket, from 1.
        schema: {type: integer, minimum: 1, maximum: 252}
      - name: format
        in: query
        required: false
        description: "How the barcode is written, see docs/reference/barcode-format.md: `CP1`, or `U2` for gates that read the codes of European
          railways."
        schema: {type: string, enum: [CP1, U2], default: CP1}
    responses:
      200:
        description: "What a gate reads, see docs/reference/barcode-format.md: ticket, journey and seat, nothing about the person."
        content: {image/svg+xml: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  getTicketsPdf:
    route: GET /api/v1/orders/{id}/tickets.pdf
    tag: order
    summary: Download an order's tickets as a PDF
    access: guest
    permission: {zh: 下载车票, en: Print tickets, roles: [customer]}
    priority: order_read
    queryName: TicketFileQuery
    parameters:
      - OrderId
      - name: lang
        in: query
        required: false
        description: Language of the page; the operator's default if absent.
        schema: {type: string, enum: [zh, en, de, fr, es]}
      - name: format
        in: query
        required: false
        description: "How the barcode is written, see docs/reference/barcode-format.md: `CP1`, or `U2` for gates that read the codes of European
          railways."
        schema: {type: string, enum: [CP1, U2], default: CP1}
    responses:
      200:
        description: A4, three tickets to a page, each with its barcode.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  getPass:
    route: GET /api/v1/orders/{id}/pass
    tag: order
    summary: Get the text of a pass's signed barcode
    description: Refused with `unknown_ticket` unless the order is a pass that is paid for and not refunded.
    access: guest
    permission: {zh: 查看通票条码内容, en: Get a pass's barcode as text, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    responses:
      200: {description: The barcode., schema: PassBarcode}
    errors: [Unauthenticated, NotFound, Unavailable]

  getPassQr:
    route: GET /api/v1/orders/{id}/pass/qr.svg
    tag: order
    summary: Get a pass's signed barcode as a QR code
    access: guest
    permission: {zh: 查看通票二维码, en: View a pass's QR code, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    responses:
      200:
        description: "What a gate reads, see docs/reference/barcode-format.md: the pass's id, and nothing about its holder."
        content: {image/svg+xml: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unavailable]

  getPassAztec:
    route: GET /api/v1/orders/{id}/pass/aztec.svg
    tag: order
    summary: Get a pass's signed barcode as an Aztec code
    access: guest
    permission: {zh: 查看通票条码, en: View a pass's barcode, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    responses:
      200:
        description: "What a gate reads, see docs/reference/barcode-format.md: the pass's id, and nothing about its holder."
        content: {image/svg+xml: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unavailable]

  getPassPdf:
    route: GET /api/v1/orders/{id}/pass.pdf
    tag: order
    summary: Download a pass as a PDF
    access: guest
    permission: {zh: 下载通票, en: Print a pass, roles: [customer]}
    priority: order_read
    parameters:
      - OrderId
      - {name: lang, in: query, required: false, description: Language of the page; the operator's default if absent., schema: {type: string, enum: [zh, en, de, fr, es]}}
    responses:
      200:
        description: A4, with its barcode.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  getVoucherPdf:
    route: GET /api/v1/orders/{id}/voucher.pdf
    tag: order
    summary: Download a gift card, or an order's refund credit, as a PDF
    access: guest
    permission: {zh: 下载礼品卡或代金券, en: Print a voucher, roles: [customer]}
    priority: order_read
    parameters:
      - OrderId
      - {name: lang, in: query, required: false, description: Language of the page; the operator's default if absent., schema: {type: string, enum: [zh, en, de, fr, es]}}
    responses:
      200:
        description: A4, with the secret code.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  getJourneyCalendar:
    route: GET /api/v1/orders/{id}/journey.ics
    tag: order
    summary: Download an order's journeys as a calendar file
    access: guest
    permission: {zh: 下载行程日历, en: Download a calendar file, roles: [customer]}
    priority: order_read
    queryName: TicketFileQuery
    parameters:
      - OrderId
      - name: lang
        in: query
        required: false
        description: Language of the page; the operator's default if absent.
        schema: {type: string, enum: [zh, en, de, fr, es]}
    responses:
      200: {description: "iCalendar (RFC 5545), with the events of its booking.", content: {text/calendar: {schema: {type: string}}}}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  makeOutInvoice:
    route: PUT /api/v1/orders/{id}/invoice
    tag: order
    summary: Issue an invoice for an order
    description: The same buyer gets the same invoice again. For a different buyer, the old invoice is cancelled with a credit note. Numbers
      have no gaps within a year.
    access: guest
    permission: {zh: 开具收据, en: Request an invoice, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    body: InvoiceBuyer
    responses:
      200: {description: "All invoices and credit notes of the order, oldest first.", schema: Invoices}
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getInvoices:
    route: GET /api/v1/orders/{id}/invoice
    tag: order
    summary: List an order's invoices
    access: guest
    permission: {zh: 查看收据, en: List own invoices, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    responses:
      200: {description: "After a refund, the list includes a credit note.", schema: Invoices}
    errors: [Unauthenticated, NotFound, Unavailable]

  getInvoicePdf:
    route: GET /api/v1/orders/{id}/invoice.pdf
    tag: order
    summary: Download an order's invoices as a PDF
    access: guest
    permission: {zh: 下载收据, en: Download an invoice as PDF, roles: [customer]}
    priority: order_read
    parameters: [OrderId]
    responses:
      200:
        description: A4, each on pages of its own.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Unavailable]

  getInvoiceData:
    route: GET /api/v1/orders/{id}/invoice.xml
    tag: order
    summary: Download an invoice as XML
    access: guest
    permission: {zh: 下载收据数据, en: Download an invoice as XML, roles: [customer]}
    priority: order_read
    parameters:
      - OrderId
      - name: number
        in: query
        required: false
        description: Which one; without it the last invoice.
        schema: {type: string, x-empty: absent}
    responses:
      200:
        description: "EN 16931 in UBL 2.1: an Invoice or a CreditNote."
        content: {application/xml: {schema: {type: string}}}
    errors: [Unauthenticated, NotFound, Unavailable]

schemas:
  TicketKeys:
    type: object
    required: [keys]
    properties:
      keys:
        type: array
        description: One or more.
        items:
          type: object
          required: [algorithm, format, public_key]
          properties:
            algorithm: {type: string, enum: [Ed25519, ES256], description: RFC 8032; ECDSA with SHA-256 on P-256.}
            format:
              type: string
              enum: [CP1, U2]
              description: What the barcodes are written in, see docs/reference/barcode-format.md.
            public_key:
              type: string
              description: "In base64url: the 32 bytes of Ed25519, SubjectPublicKeyInfo in DER of ES256."

  PassBarcode:
    type: object
    required: [pass_id, barcode]
    properties:
      pass_id: {type: string, description: The order that bought it.}
      barcode: {type: string, description: "`CP1...`, see docs/reference/barcode-format.md."}
      blocked: {type: boolean, description: "Present if it reserves no more seats, because its payment was reversed or is disputed."}

  InvoiceBuyer:
    type: object
    required: [name]
    properties:
      name: {type: string, x-unchecked: [required, type], description: As printed on the invoice., minLength: 1, maxLength: 200}
      tax_number:
        type: string
        x-unchecked: [type]
        description: Letters, digits, hyphens and dots. Spaces, full-width forms and case do not matter.
        maxLength: 32
      address: {type: string, x-unchecked: [type], maxLength: 200}
      country: {type: string, x-unchecked: [type], description: "ISO 3166-1, two letters. Default: the country that ends the address, or else the operator's.", pattern: "^[A-Za-z]{2}$"}
      language:
        type: string
        enum: [zh, en, de, fr, es]
        description: Of a new invoice and its credit notes; the operator's default if absent. Chinese invoices are also in English.

  Invoices:
    type: object
    required: [invoices]
    properties:
      invoices: {type: array, items: {$ref: Invoice}}

  Invoice:
    type: object
    required: [number, kind, date, corrects, buyer, tax_number, total, tax, order_id]
    properties:
      number: {type: string, description: "Year, then one after the other. Test sales have a series of their own.", examples: [2026-000012, 2026-TEST-000003]}
      kind: {type: string, enum: [invoice, credit_note]}
      date: {type: string, format: date, x-unchecked: [format]}
      corrects: {type: [string, "null"], description: "Of a credit note: number of its invoice."}
      buyer: {type: string}
      tax_number: {type: string, description: Empty where none was given.}
      address: {type: string, description: The buyer's. Absent where none was given.}
      country: {type: string, description: "The buyer's, in ISO 3166-1."}
      total: {$ref: Money}
      tax: {$ref: Money}
      order_id: {type: string, description: "The order that it belongs to. Empty on a billing account's monthly invoice."}
      month: {type: string, description: "Of a monthly invoice, such as `2026-12`. Its files are at `getMonthlyInvoiceFile`."}
      booking_reference: {type: string, description: Absent on invoices of the first releases.}
