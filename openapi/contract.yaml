openapi: 3.1.0

info:
  title: chepiao
  version: 1.0.0
  summary: Search, hold, pay, ticket, refund.
  description: "Amounts are integers in minor units beside their currency. Times are RFC 3339 with offset. Errors are RFC 9457 problem details
    with a stable `code`. A POST that changes something needs an `Idempotency-Key`: the same key with the same body gets the same response
    (header `Idempotency-Replayed: true`), with another body it is refused as `idempotency_key_reused`. The others say in `x-asked-again`
    what happens when they are sent twice: `same` (nothing more, or a refusal), `another` (one more email, key or code, which does no harm),
    `key_in_body` (the body names the request). Bodies are strict JSON of at most 64 KB: unknown fields, duplicate keys and wrong types are
    refused. In a cluster, responses carry `Journal-Position`, the position in the sales journal that they reflect; send it back as a
    request header to read your own writes on any node. A follower's responses also carry `Data-Age`, the whole seconds since it last saw
    the journal's end. With `Accept-Encoding: gzip`, a GET's text response of 1 KiB or more is compressed."

servers:
  - url: /

tags:
  - name: sale
    description: Information about the service
  - name: search
    description: Stations, journeys, departures, seats
  - name: account
    description: Accounts and sessions
  - name: order
    description: Holds, payments, tickets, refunds
  - name: staff
    description: Staff operations. Each needs the permission of the same name (docs/operations/accounts-and-access.md), and otherwise returns
      `not_allowed`
  - name: service
    description: Health checks, metrics and API documentation
  - name: waiting room
    description: "High-demand on-sale events: waiting room, draw and admission"
  - name: agency
    description: "Agency users: tasks that terminals execute for them"
  - name: agency programs
    description: Signed requests from programs and terminals; responses are {code, msg, requestId, data, serverTime}
  - name: shop
    description: The operator's name, logo, colour and pages

areas:
  - common
  - service
  - search
  - accounts
  - booking
  - watch
  - orders
  - bookings
  - passenger_changes
  - documents
  - booking_documents
  - personal_data
  - order_quotes
  - products
  - voucher_register
  - waiting_room
  - agency_tasks
  - agency_account
  - agency_callbacks
  - agency_disruptions
  - agency_activity
  - departures
  - catalog_versions
  - drafts
  - boarding
  - driver
  - staff_orders
  - customers
  - counter
  - resellers
  - billing_accounts
  - departure_board
  - reports
  - dashboard
  - draft_editors
  - settings
  - shop
  - wording
  - imports
  - promo_codes
  - compensation
  - sales
  - finance
  - accounting
  - approvals
  - staff_invoices
  - maintenance
  - connections
  - agency_signed
  - agency_admin_tasks
  - agency_admin_terminals
  - agency_admin_offices
  - agency_admin_members
  - agency_admin_settings
  - agency_admin_activity
  - access
  - invitations

securitySchemes:
  bearer:
    type: http
    scheme: bearer
    description: The token of a session, an API client or a guest.
  signature:
    type: apiKey
    in: header
    name: X-CP-Key
    description: "With X-CP-Timestamp, X-CP-Nonce and X-CP-Signature over the request, or with parameters that sign it:
      docs/agencies/api-and-signing.md."

parameters:
  DepartureId:
    name: id
    in: path
    required: true
    description: A departure_id.
    schema: {type: string}
  OrderId:
    name: id
    in: path
    required: true
    description: An order_id. Another account's order looks like one that does not exist.
    schema: {type: string}
  OrderScope:
    name: scope
    in: query
    required: false
    description: With `booking`, the answer covers all orders of this order's booking.
    schema: {type: string, enum: [order, booking], default: order}
  TenderScope:
    name: tenders
    in: query
    required: false
    description: With `all`, cards and other tenders are listed or paid out too.
    schema: {type: string, enum: [cash, all], default: cash}
  BookingReference:
    name: reference
    in: path
    required: true
    description: The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference
      finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`.
    schema: {type: string}
  IdempotencyKey:
    name: Idempotency-Key
    in: header
    required: true
    description: 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries.
    schema: {type: string, minLength: 1, maxLength: 255}
  JobName:
    name: name
    in: path
    required: true
    description: As the list of jobs names it.
    schema: {type: string}
  PayoutId:
    name: id
    in: path
    required: true
    description: A payout_id.
    schema: {type: string}
  SaleId:
    name: id
    in: path
    required: true
    description: The ID of an on-sale event with a waiting room.
    schema: {type: string, pattern: "^[0-9]+$"}
  Admission:
    name: Admission
    in: header
    required: false
    description: The admission token, for an on-sale event with a waiting room.
    schema: {type: string}
  LetterId:
    name: id
    in: path
    required: true
    description: A letter_id. An email whose content has been deleted cannot be resent.
    schema: {type: string}
  DraftId:
    name: draft
    in: path
    required: true
    description: The id of a draft. For reading entities, `in-force` stands for the catalog in force.
    schema: {type: string}
  DraftCollection:
    name: collection
    in: path
    required: true
    description: A kind of entity, or a document.
    schema: {$ref: DraftCollection}
  DraftKey:
    name: key
    in: path
    required: true
    description: The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`.
    schema: {type: string}
  DraftStopIndex:
    name: index
    in: path
    required: true
    description: The position of a stop, from 0.
    schema: {type: integer, minimum: 0}
  IfMatch:
    name: If-Match
    in: header
    required: false
    description: The ETag that was read. Required to change or delete what exists.
    schema: {type: string}
  CreateOnly:
    name: If-None-Match
    in: header
    required: false
    description: "`*` only adds: what exists is not replaced, and the response is `already_exists`."
    schema: {type: string}
  ShiftId:
    name: id
    in: path
    required: true
    description: The id of a cash shift.
    schema: {type: string}
  ReportFrom:
    name: from
    in: query
    required: false
    description: "The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today."
    schema: {type: string, format: date, x-empty: absent}
  ReportUntil:
    name: until
    in: query
    required: false
    description: "The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`."
    schema: {type: string, format: date, x-empty: absent}
  ReportPeriod:
    name: period
    in: query
    required: false
    description: The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range.
    schema: {type: string, enum: [day, week, month], default: day, x-empty: absent}
  ReportCurrency:
    name: currency
    in: query
    required: false
    description: "The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range,
      the first of `currencies`."
    schema: {type: string, pattern: "^[A-Za-z]{3}$", x-empty: absent}
  ReportChannel:
    name: channel
    in: query
    required: false
    description: A comma-separated list of `web`, `counter` and `agency`.
    schema: {type: string}
  ReportMethod:
    name: method
    in: query
    required: false
    description: A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `counter_tenders`, `balance`, `voucher`, `agency_prepaid` and `on_account`.
    schema: {type: string}
  ReportClass:
    name: class
    in: query
    required: false
    description: The code of a class.
    schema: {type: string, x-empty: absent}
  ReportOrigin:
    name: origin
    in: query
    required: false
    description: A station or city, by code or name. With it, `series` is empty.
    schema: {type: string, x-empty: absent}
  ReportDestination:
    name: destination
    in: query
    required: false
    description: A station or city, by code or name. With it, `series` is empty.
    schema: {type: string, x-empty: absent}
  ReportCursor:
    name: cursor
    in: query
    required: false
    description: "`next_cursor` of the previous page. Paging ends after 10,000 rows."
    schema: {type: string}
  ReportLimit:
    name: limit
    in: query
    required: false
    description: The most rows on a page.
    schema: {type: integer, minimum: 1, maximum: 1000, default: 50, x-unchecked: [type]}  # a file ignores it
  ReportFormat:
    name: format
    in: query
    required: false
    description: A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others.
    schema: {type: string, enum: [json, csv, xlsx, pdf], default: json, x-empty: absent}
  ReportHeadings:
    name: headings
    in: query
    required: false
    description: "Of a CSV file. `stable` ones never change, so the service's column is `Train`. `display` gives those of the other formats."
    schema: {type: string, enum: [stable, display], default: stable}
  ReportLanguage:
    name: lang
    in: query
    required: false
    description: "The language of a file. Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."
    schema: {type: string, enum: [zh, en], x-empty: absent}
  ReportScheduleId:
    name: id
    in: path
    required: true
    description: Chosen by the client when it creates the schedule.
    schema: {type: string, pattern: "^[a-z0-9-]{1,64}$"}
  ShopPageSlug:
    name: name
    in: path
    required: true
    description: "`terms`, `privacy-notice`, or the slug of a help page."
    schema: {type: string, pattern: "^[a-z0-9-]{1,64}$"}

errors:
  BadRequest:
    status: 400
    description: malformed_json, missing_idempotency_key, invalid_idempotency_key, conflicting_headers
    content: {application/problem+json: {schema: {$ref: Problem}}}
  Unauthenticated:
    status: 401
    description: unauthenticated
    content: {application/problem+json: {schema: {$ref: Problem}}}
  WrongCredentials:
    status: 401
    description: wrong_credentials
    content: {application/problem+json: {schema: {$ref: Problem}}}
  NotFound:
    status: 404
    description: unknown_station, ambiguous_station, unknown_departure, unknown_class, unknown_seat, unknown_order, unknown_ticket, unknown_message
    content: {application/problem+json: {schema: {$ref: Problem}}}
  Conflict:
    status: 409
    description: "Conflict with the current state: sold_out, seat_taken, wish_not_met, not_admitted, not_served, departed, not_on_sale,
      departure_cancelled, no_fare, hold_expired, not_payable, not_cancellable, not_refundable, already_refunded, unpaid_order_exists,
      too_many_orders, too_many_cancellations, ticket_exists, journey_conflict, student_trips_used_up, username_taken"
    content: {application/problem+json: {schema: {$ref: Problem}}}
  BodyTooLarge:
    status: 413
    description: body_too_large
    content: {application/problem+json: {schema: {$ref: Problem}}}
  UnsupportedMediaType:
    status: 415
    description: unsupported_media_type
    content: {application/problem+json: {schema: {$ref: Problem}}}
  Unprocessable:
    status: 422
    description: invalid_field, past_date, idempotency_key_reused, too_many_passengers, duplicate_passenger, child_alone, too_many_lap_children,
      age_does_not_fit, overlapping_legs, weak_password, unsupported_payment_method
    content: {application/problem+json: {schema: {$ref: Problem}}}
  TooManyAttempts:
    status: 429
    description: "too_many_attempts, rate_limited (`field` says by what: account, device or address); with Retry-After in seconds"
    content: {application/problem+json: {schema: {$ref: Problem}}}
  Unavailable:
    status: 503
    description: "overloaded, stopping, storage_full, too_many_streams; with Retry-After in seconds: 1 to 5 for overloaded, not the same for
      all, so that they do not come back together. Under overload searches and seat maps are refused first, then new orders, then reads of
      orders, and payments, cancellations and refunds last"
    content: {application/problem+json: {schema: {$ref: Problem}}}
  Forbidden:
    status: 403
    description: "not_allowed: signed in, but without the permission; own_order: staff cannot handle their own orders;
      second_factor_setup_required, fresh_sign_in_required: the caller's role requires a second factor"
    content: {application/problem+json: {schema: {$ref: Problem}}}
  ProviderFailed:
    status: 502
    description: A payment or identity provider is unreachable or returned an invalid response. Nothing was paid and no one was signed in.
      Retry, with the same key for a payment.
    content: {application/problem+json: {schema: {$ref: Problem}}}
  ChallengeRequired:
    status: 403
    description: "challenge_required: ask for one and send the same again with its answer (`POST /api/v1/challenges`); automated_request: not
      served for now, with Retry-After"
    content: {application/problem+json: {schema: {$ref: Problem}}}
  PreconditionFailed:
    status: 412
    description: "precondition_failed: it has changed since it was read; already_exists: it was to be new"
    content: {application/problem+json: {schema: {$ref: Problem}}}
  PreconditionRequired:
    status: 428
    description: "precondition_required: `If-Match` is missing"
    content: {application/problem+json: {schema: {$ref: Problem}}}
