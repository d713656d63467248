defaults:
  tag: staff
  priority: money
  pool: catalog

operations:
  editDraftEntities:
    route: POST /api/v1/admin/catalog/drafts/{draft}/edits
    summary: Edit several entities of a draft at once
    description: Makes all of the edits, in order, or none. The refusal of an edit has its position in `index`.
    permission: {zh: 在草稿中批量修改, en: Edit several entities of a draft at once, roles: [dispatcher]}
    audit: with_response
    pool: drafts
    bodyLimit: 4194304
    askedAgain: same
    parameters: [DraftId]
    body:
      required: true
      schema:
        x-unchecked: [properties]
        type: object
        required: [edits]
        properties:
          edits: {type: array, minItems: 1, maxItems: 2000, items: {$ref: DraftEdit}}
    responses:
      200:
        description: OK.
        schema:
          type: object
          required: [revision, items]
          properties:
            revision: {type: integer}
            items:
              x-unchecked: [type]
              type: array
              description: The entity of each edit, or null if it is gone.
              items: {oneOf: [{$ref: DraftEntity}, {type: "null"}]}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  getDraftFeedReport:
    route: GET /api/v1/admin/catalog/drafts/{draft}/feed
    summary: Get the full import report of a draft
    description: Imports the feed again, and lists up to 10,000 findings of each kind.
    permission: {zh: 查看草稿的完整导入报告, en: Get the full import report of a draft, roles: [dispatcher, finance, auditor]}
    audit: status_only
    parameters: [DraftId]
    responses:
      200: {description: OK., schema: ImportReport}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  matchDraftStations:
    route: GET /api/v1/admin/catalog/drafts/{draft}/station-matches
    summary: Find the stations of a draft by name
    description: Matches whole codes and names, in any case and width.
    permission: {zh: 按名称查找草稿中的车站, en: Find the stations of a draft by name, roles: [dispatcher, finance, auditor]}
    audit: status_only
    pool: drafts
    parameters:
      - DraftId
      - name: names
        in: query
        required: true
        description: Up to 200 codes or names, one on each line.
        schema: {type: string}
    responses:
      200:
        description: OK.
        schema:
          type: object
          required: [matches]
          properties:
            matches: {x-unchecked: [type], type: array, items: {$ref: StationMatch}}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getDraftDiagram:
    route: GET /api/v1/admin/catalog/drafts/{draft}/diagram
    summary: Get the time-distance diagram of a line
    description: The line is given by a service, or by two stations.
    permission: {zh: 查看运行图, en: See the time-distance diagram of a line, roles: [dispatcher, finance, auditor]}
    audit: status_only
    parameters:
      - DraftId
      - {name: service, in: query, required: false, description: The key of a service., schema: {type: string}}
      - {name: from, in: query, required: false, description: The code of the first station., schema: {type: string}}
      - {name: to, in: query, required: false, description: The code of the last station., schema: {type: string}}
      - {name: date, in: query, required: false, description: "Default: today.", schema: {type: string, format: date}}
    responses:
      200: {description: OK., schema: CatalogDiagram}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  testPrice:
    route: GET /api/v1/admin/catalog/drafts/{draft}/price-test
    summary: Price a journey in a draft and in the catalog in force
    description: Uses the fare code of real sales, and sells nothing. It also gives the cost of a refund, and of a change to the same service on
      another day.
    permission: {zh: 试算票价和退改费用, en: Test prices and fees, roles: [dispatcher, finance, auditor]}
    audit: status_only
    parameters:
      - DraftId
      - name: service
        in: query
        required: true
        description: A service's key, or a train number.
        schema: {type: string}
      - {name: from, in: query, required: true, description: A station code., schema: {type: string}}
      - {name: to, in: query, required: true, description: A station code., schema: {type: string}}
      - {name: class, in: query, required: true, description: A class code., schema: {type: string}}
      - name: date
        in: query
        required: true
        description: The day on which the service leaves its first stop.
        schema: {type: string, format: date}
      - name: type
        in: query
        required: false
        description: "The passenger type. Default: adult."
        schema: {$ref: PassengerType}
      - name: product
        in: query
        required: false
        description: "The code of a fare. Default: the default fare."
        schema: {type: string}
      - name: berth
        in: query
        required: false
        description: "Default: the dearest."
        schema: {type: string, enum: [lower, middle, upper]}
      - name: sold_on
        in: query
        required: false
        description: "The day of sale. Default: today."
        schema: {type: string, format: date}
      - name: load_permille
        in: query
        required: false
        description: The sold share of the class.
        schema: {type: integer, minimum: 0, maximum: 1000, default: 0}
      - name: minutes_before
        in: query
        required: false
        description: "When the ticket is refunded or changed, in minutes before departure. Default: now."
        schema: {type: integer, minimum: -527040, maximum: 527040}
      - name: change_date
        in: query
        required: false
        description: "The day to change to. Default: the day after `date`."
        schema: {type: string, format: date}
    responses:
      200: {description: OK., schema: PriceTest}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  getFareMatrix:
    route: GET /api/v1/admin/catalog/drafts/{draft}/services/{key}/fares
    summary: Get the fares between the stations of a service
    description: For one class, and the first 60 stations.
    permission: {zh: 查看班次的票价表, en: See the fares of a service, roles: [dispatcher, finance, auditor]}
    audit: status_only
    parameters:
      - DraftId
      - DraftKey
      - name: class
        in: query
        required: false
        description: "A class code. Default: the class with the most places."
        schema: {type: string}
      - name: kind
        in: query
        required: false
        description: "`fares` has the entities for this kind of service. Default: those for any kind."
        schema: {type: string}
    responses:
      200: {description: OK., schema: FareMatrix}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  DraftEdit:
    type: object
    required: [collection, value]
    properties:
      collection: {$ref: DraftCollection}
      key: {type: string, description: As in a path; none for a document.}
      value: {description: Null deletes the entity., oneOf: [{$ref: DraftValue}, {type: "null"}]}
      etag: {type: string, description: Required if the entity exists.}

  StationMatch:
    type: object
    required: [name, stations]
    properties:
      name: {type: string, description: As it was given.}
      stations:
        type: array
        description: Empty if the name is unknown; several if it is ambiguous.
        items:
          type: object
          required: [code, name, city]
          properties:
            code: {type: string}
            name: {type: string}
            city: {type: [string, "null"]}

  CatalogDiagram:
    x-unchecked: [properties]
    type: object
    required: [date, scale, stations, trains, total]
    properties:
      date: {type: string, format: date}
      scale:
        type: string
        enum: [metres, seconds]
        description: The unit of `position`. A line without distances is measured in running time.
      stations:
        type: array
        items:
          type: object
          required: [code, name, position]
          properties:
            code: {type: string}
            name: {type: string}
            position: {type: integer}
      trains:
        type: array
        maxItems: 1000
        items:
          type: object
          required: [service, train, date, direction, stops]
          properties:
            service: {type: string, description: Its key.}
            train: {type: string}
            date: {type: string, format: date, description: The day on which it starts.}
            direction: {type: string, enum: [outbound, inbound]}
            stops:
              type: array
              items:
                type: object
                required: [station, arrive, depart]
                properties:
                  station: {type: string}
                  arrive: {type: integer, description: "Seconds from the start of the diagram's day, in the operator's zone."}
                  depart: {type: integer}
      total: {type: integer, description: Including those that are not listed.}

  PriceStep:
    type: object
    required: [step, amount]
    properties:
      step:
        type: string
        enum: [fare, area, band, rate, public_multipliers, multipliers, floor, cap, passenger_area, passenger_rule, discount, product]
      amount: {type: integer, description: The price after this step.}
      kind: {type: [string, "null"], description: The kind of service that the row is for.}
      from_area: {type: [string, "null"]}
      to_area: {type: [string, "null"]}
      km_from: {type: integer}
      km_to: {type: integer}
      minor_per_1000_km: {type: integer}
      minimum: {type: integer}
      base: {type: string, enum: [public, executed]}
      percent: {type: integer}
      rounding_step: {type: integer}
      multipliers:
        type: array
        items:
          type: object
          required: [group, name, permille]
          properties:
            group: {type: string}
            name: {type: [string, "null"]}
            permille: {type: integer}
      name: {type: string, description: "Of a product, in Chinese."}
      name_en: {type: string}
      surcharge: {type: integer, description: What a product adds to its percentage of the fare.}
    description: One step in the calculation of a price.

  PriceTestResult:
    type: object
    required: [currency, exponent, refusal, ticket]
    properties:
      currency: {type: string}
      exponent: {type: integer, description: "The decimals of the amounts, which are in minor units."}
      refusal:
        type: [string, "null"]
        description: "Why there is no ticket: `unknown_service`, `not_served`, `no_class`, `no_fare`, `unknown_passenger_type`,
          `unknown_product` or `product_not_offered`."
      ticket:
        oneOf:
          - type: object
            required: [price, public_price, adult_price, assumed, runs, departs_at, distance_m, steps, rule_set, at, refund, change]
            properties:
              price: {type: integer, description: What this passenger pays.}
              public_price: {type: integer}
              adult_price: {type: integer}
              assumed: {type: boolean}
              runs: {type: boolean, description: Whether the service runs on that day.}
              departs_at: {type: string, format: date-time}
              distance_m: {type: [integer, "null"]}
              steps: {type: array, items: {$ref: PriceStep}}
              rule_set:
                type: object
                required: [id, name]
                properties:
                  id: {type: integer}
                  name: {type: string}
              at: {type: string, format: date-time, description: Of the refund or change.}
              refund:
                type: object
                required: [refusal]
                properties:
                  refusal: {type: [string, "null"], description: An error code.}
                  fee: {type: integer}
                  returned: {type: integer}
              change:
                type: object
                required: [refusal]
                properties:
                  refusal: {type: [string, "null"], description: An error code.}
                  price: {type: integer, description: Of the new ticket.}
                  fee: {type: integer}
                  to_pay: {type: integer, description: Negative if money is returned.}
          - {type: "null"}

  PriceTest:
    type: object
    required: [version, in_force, draft]
    properties:
      version: {type: integer, description: The version in force.}
      in_force: {$ref: PriceTestResult}
      draft: {oneOf: [{$ref: PriceTestResult}, {type: "null"}], description: Null for `in-force`.}

  FareMatrix:
    type: object
    required: [service, service_kind, class, classes, stations, priced_stations, fares, prices]
    properties:
      service: {type: string}
      service_kind: {type: [string, "null"]}
      class: {type: string}
      classes: {type: array, items: {type: string}}
      stations:
        type: array
        items:
          type: object
          required: [code, name, name_en, return_codes]
          properties:
            code: {type: string}
            name: {type: string}
            name_en: {type: [string, "null"]}
            return_codes: {type: array, items: {type: string}, description: The stations of its place where services call on their way back.}
        description: In the order of the first call at each.
      priced_stations: {type: integer, description: "How many of them, from the first, `fares` and `prices` cover."}
      fares:
        x-unchecked: [type]
        type: array
        items:
          allOf:
            - {$ref: DraftFare}
            - type: object
              required: [from, to, key, etag, edit]
              properties:
                from: {type: string}
                to: {type: string}
                key: {type: string}
                etag: {type: string}
                edit: {type: [string, "null"]}
        description: The entities of `fares` between these stations, in both directions.
      prices:
        type: array
        items:
          type: object
          required: [from, to, amount, source, kind]
          properties:
            from: {type: string}
            to: {type: string}
            amount: {type: integer, description: In minor units.}
            source: {type: string, enum: [fare, area, band, rate]}
            kind: {type: [string, "null"], description: Of a fare for one kind of service.}
        description: The adult price before multipliers, in the direction of travel, where there is one.
