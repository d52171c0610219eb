asyncapi: 3.1.0
info:
  title: ProductPlatform events
  version: '1'
  description: |
    The events that the platform publishes to RabbitMQ. Each channel is one event. Its address is the routing key and the property `type`.

    - A body is JSON in UTF-8, with up to 64 KiB. Ignore unknown members and headers, because later releases add some.
    - Events can be repeated and reordered. A repeated event keeps its `message_id`.
    - Lengths are in Unicode code points.

    `docs/integrate/messages.md` in the repository explains how to write a consumer, and what the workers accept from other producers.
  license:
    name: MIT License
defaultContentType: application/json

servers:
  rabbitmq:
    host: '{host}'
    protocol: amqp
    protocolVersion: 0.9.1
    variables:
      host:
        description: The host and port of the connection string `messaging`.
        default: localhost:5672

channels:
  product_created:
    address: product_created
    bindings:
      amqp: { is: routingKey, exchange: { name: product_created, type: topic, durable: true, autoDelete: false } }
    messages:
      product_created:
        name: product_created
        summary: A product appears in the shop. It is added, restored or made visible.
        bindings: { amqp: { messageType: product_created } }
        headers: { $ref: '#/components/schemas/VersionHeaders' }
        payload: { $ref: '#/components/schemas/Product' }

  product_updated:
    address: product_updated
    bindings:
      amqp: { is: routingKey, exchange: { name: product_created, type: topic, durable: true, autoDelete: false } }
    messages:
      product_updated:
        name: product_updated
        summary: A visible product changes, or `resync` runs.
        bindings: { amqp: { messageType: product_updated } }
        headers: { $ref: '#/components/schemas/VersionHeaders' }
        payload: { $ref: '#/components/schemas/Product' }

  product_deleted:
    address: product_deleted
    bindings:
      amqp: { is: routingKey, exchange: { name: product_created, type: topic, durable: true, autoDelete: false } }
    messages:
      product_deleted:
        name: product_deleted
        summary: A product is deleted or hidden. The event can be repeated, and the product can return.
        bindings: { amqp: { messageType: product_deleted } }
        headers: { $ref: '#/components/schemas/VersionHeaders' }
        payload: { $ref: '#/components/schemas/ProductId' }

  shop_changed:
    address: shop_changed
    bindings:
      amqp: { is: routingKey, exchange: { name: admin.shop_changed, type: topic, durable: true, autoDelete: false } }
    messages:
      shop_changed:
        name: shop_changed
        summary: The shop's settings are saved, a category is renamed, or `resync` runs.
        bindings: { amqp: { messageType: shop_changed } }
        headers: { $ref: '#/components/schemas/VersionHeaders' }
        payload: { $ref: '#/components/schemas/Shop' }

  page_changed:
    address: page_changed
    bindings:
      amqp: { is: routingKey, exchange: { name: admin.page_changed, type: topic, durable: true, autoDelete: false } }
    messages:
      page_changed:
        name: page_changed
        summary: A text page is saved, deleted or restored, or `resync` runs.
        bindings: { amqp: { messageType: page_changed } }
        headers: { $ref: '#/components/schemas/Headers' }
        payload: { $ref: '#/components/schemas/Page' }

  product_liked:
    address: product_liked
    bindings:
      amqp: { is: routingKey, exchange: { name: product_liked, type: topic, durable: true, autoDelete: false } }
    messages:
      product_liked:
        name: product_liked
        summary: A visitor or user likes a product. The message ID identifies the like.
        bindings: { amqp: { messageType: product_liked } }
        headers: { $ref: '#/components/schemas/LikeHeaders' }
        payload: { $ref: '#/components/schemas/ProductId' }

  product_unliked:
    address: product_unliked
    bindings:
      amqp: { is: routingKey, exchange: { name: main.product_unliked, type: topic, durable: true, autoDelete: false } }
    messages:
      product_unliked:
        name: product_unliked
        summary: A visitor removes a like. The removal can arrive before the like.
        bindings: { amqp: { messageType: product_unliked } }
        headers: { $ref: '#/components/schemas/Headers' }
        payload: { $ref: '#/components/schemas/RemovedLike' }

  visits_counted:
    address: visits_counted
    bindings:
      amqp: { is: routingKey, exchange: { name: main.visits_counted, type: topic, durable: true, autoDelete: false } }
    messages:
      visits_counted:
        name: visits_counted
        summary: Visitors have viewed products, clicked their buttons or searched.
        bindings: { amqp: { messageType: visits_counted } }
        headers: { $ref: '#/components/schemas/Headers' }
        payload: { $ref: '#/components/schemas/Visits' }

  arrivals_counted:
    address: arrivals_counted
    bindings:
      amqp: { is: routingKey, exchange: { name: main.arrivals_counted, type: topic, durable: true, autoDelete: false } }
    messages:
      arrivals_counted:
        name: arrivals_counted
        summary: Visitors have come to the shop, from another site or directly.
        bindings: { amqp: { messageType: arrivals_counted } }
        headers: { $ref: '#/components/schemas/Headers' }
        payload: { $ref: '#/components/schemas/Arrivals' }

operations:
  sendProductCreated:
    action: send
    channel: { $ref: '#/channels/product_created' }
    traits: [{ $ref: '#/components/operationTraits/fromAdmin' }]
  sendProductUpdated:
    action: send
    channel: { $ref: '#/channels/product_updated' }
    traits: [{ $ref: '#/components/operationTraits/fromAdmin' }]
  sendProductDeleted:
    action: send
    channel: { $ref: '#/channels/product_deleted' }
    traits: [{ $ref: '#/components/operationTraits/fromAdmin' }]
  sendShopChanged:
    action: send
    channel: { $ref: '#/channels/shop_changed' }
    traits: [{ $ref: '#/components/operationTraits/fromAdmin' }]
  sendPageChanged:
    action: send
    channel: { $ref: '#/channels/page_changed' }
    traits: [{ $ref: '#/components/operationTraits/fromAdmin' }]
  sendProductLiked:
    action: send
    channel: { $ref: '#/channels/product_liked' }
    traits: [{ $ref: '#/components/operationTraits/fromMain' }]
  sendProductUnliked:
    action: send
    channel: { $ref: '#/channels/product_unliked' }
    traits: [{ $ref: '#/components/operationTraits/fromMain' }]
  sendVisitsCounted:
    action: send
    channel: { $ref: '#/channels/visits_counted' }
    traits: [{ $ref: '#/components/operationTraits/fromMain' }]
  sendArrivalsCounted:
    action: send
    channel: { $ref: '#/channels/arrivals_counted' }
    traits: [{ $ref: '#/components/operationTraits/fromMain' }]

components:
  operationTraits:
    fromAdmin:
      description: Admin publishes this event, with the `app_id` Admin.Api.
      bindings: { amqp: { deliveryMode: 2, timestamp: true } }
    fromMain:
      description: Main publishes this event, with the `app_id` Main.Api.
      bindings: { amqp: { deliveryMode: 2, timestamp: true } }

  schemas:
    Headers:
      type: object
      properties:
        traceparent: { $ref: '#/components/schemas/TraceContext' }
        tracestate: { $ref: '#/components/schemas/TraceContext' }

    VersionHeaders:
      type: object
      required: [x-version]
      properties:
        x-version: { $ref: '#/components/schemas/Version' }
        traceparent: { $ref: '#/components/schemas/TraceContext' }
        tracestate: { $ref: '#/components/schemas/TraceContext' }

    LikeHeaders:
      type: object
      properties:
        x-user-id: { type: integer, description: The ID of the user in Admin. Likes of visitors don't have it. }
        traceparent: { $ref: '#/components/schemas/TraceContext' }
        tracestate: { $ref: '#/components/schemas/TraceContext' }

    TraceContext:
      description: The W3C trace context of a traced request.
      type: string

    Version:
      description: Increases with every change, and can skip numbers. A lower version never replaces a higher one.
      type: integer
      format: int64
      minimum: 1
      maximum: 9007199254740992

    ProductId:
      description: The ID of a product. No other product ever gets it.
      type: integer
      format: int32
      minimum: 1

    Product:
      type: object
      required: [id, title, image, likes]
      properties:
        id: { $ref: '#/components/schemas/ProductId' }
        title: { type: string, maxLength: 200 }
        image: { type: string, maxLength: 200, description: The address of a picture. It can be relative to the shop. }
        likes: { type: integer, format: int64, minimum: 0, description: "The count at the time of the change. Don't store it." }
        details: { $ref: '#/components/schemas/Details' }

    Details:
      description: The optional fields of a product that has or had one. A missing member keeps its value, and null removes it.
      type: object
      properties:
        description: { type: [string, 'null'], maxLength: 5000, description: Plain text with line breaks. }
        price: { $ref: '#/components/schemas/Price' }
        link: { type: [string, 'null'], maxLength: 2000, description: An http or https address. It is null beside `contactLink`. }
        sku: { type: [string, 'null'], maxLength: 100 }
        category: { type: [string, 'null'], maxLength: 100 }
        gallery: { type: array, maxItems: 7, items: { type: string, maxLength: 200 }, description: The pictures after `image`. }
        soldOut: { type: boolean }
        featured: { type: [integer, 'null'], minimum: 1, description: The place at the start of the home page. }
        formerPrice: { $ref: '#/components/schemas/Price' }
        reserved: { type: boolean }
        attributes:
          description: The values of each name that the owner has chosen. The object replaces all names.
          type: object
          maxProperties: 30
          additionalProperties: { type: array, maxItems: 20, items: { type: string, maxLength: 100 } }
        contactLink: { type: string, maxLength: 2000, description: The link if it is a mailto or tel address. }

    Price:
      description: An exact decimal number in the shop's currency, such as "19.90".
      type: [string, 'null']
      pattern: '^[0-9]{1,11}(\.[0-9]{1,4})?$'

    RemovedLike:
      type: object
      required: [id, like]
      properties:
        id: { $ref: '#/components/schemas/ProductId' }
        like: { type: string, format: uuid, description: The message ID of the like. }

    Shop:
      description: A missing member keeps its value, and null removes it. `docs/reference/shop.md` explains the settings.
      type: object
      required: [name, currency]
      properties:
        name: { type: string, maxLength: 60 }
        currency: { type: string, pattern: '^[A-Z]{3}$', description: An ISO 4217 code. }
        tagline: { type: [string, 'null'], maxLength: 160 }
        logo: { $ref: '#/components/schemas/ShopPicture' }
        accent: { type: [string, 'null'], pattern: '^#[0-9A-Fa-f]{6}$' }
        linkText: { type: [string, 'null'], maxLength: 40 }
        footerLinks:
          type: array
          maxItems: 5
          items:
            type: object
            required: [text, address]
            properties:
              text: { type: string, maxLength: 40 }
              address: { type: string, maxLength: 500 }
        hidesName: { type: boolean }
        tileShape: { type: [string, 'null'], enum: [square, portrait, landscape, null] }
        defaultLink: { type: [string, 'null'], maxLength: 500, description: 'It can contain `{title}` and `{sku}`.' }
        countsVisits: { type: boolean }
        priceNote: { type: [string, 'null'], maxLength: 100 }
        language: { type: [string, 'null'], pattern: '^[a-z]{2}$', description: An ISO 639-1 code. }
        country: { type: [string, 'null'], pattern: '^[A-Z]{2}$', description: An ISO 3166 alpha-2 code. }
        announcement: { type: [string, 'null'], maxLength: 200 }
        openingPicture: { $ref: '#/components/schemas/ShopPicture' }
        openingText: { type: [string, 'null'], maxLength: 500 }
        categoryOrder: { type: array, maxItems: 50, items: { type: string, maxLength: 100 } }
        attributes:
          type: array
          maxItems: 40
          items:
            type: object
            required: [name]
            properties:
              name: { type: string, maxLength: 40 }
              isFilter: { type: [boolean, 'null'], description: Null if the owner hasn't decided. }
        pageOrder: { type: array, maxItems: 20, items: { type: integer }, description: The IDs of the text pages that come first. }
        wholePhotos: { type: boolean }
        singlePieces: { type: boolean }
        timeZone: { type: [string, 'null'], maxLength: 64, description: An IANA name. Null means UTC. }
        alwaysLight: { type: boolean }
        serifHeadings: { type: boolean }
        renamedCategories:
          description: The whole list of former names. It has a version of its own.
          type: object
          required: [version, names]
          properties:
            version: { $ref: '#/components/schemas/Version' }
            names:
              type: array
              maxItems: 30
              items:
                type: object
                required: [from, to]
                properties:
                  from: { type: string, maxLength: 100 }
                  to: { type: string, maxLength: 100 }
        sampleLikes:
          description: The invented likes of the sample data. No `product_liked` is sent for them.
          type: array
          items:
            type: object
            required: [id, likes]
            properties:
              id: { $ref: '#/components/schemas/ProductId' }
              likes: { type: integer, minimum: 0, maximum: 1000 }

    ShopPicture:
      type: [object, 'null']
      required: [picture, width, height]
      properties:
        picture: { type: string, description: 'The name of an uploaded picture, or `sample`.' }
        width: { type: integer, minimum: 1 }
        height: { type: integer, minimum: 1 }

    Page:
      description: For a deleted page, `slug`, `title` and `brotli` are null.
      type: object
      required: [id, version, slug, title, brotli]
      properties:
        id: { type: integer, minimum: 1, maximum: 20 }
        version: { $ref: '#/components/schemas/Version' }
        slug: { type: [string, 'null'], pattern: '^[a-z0-9-]{1,60}$' }
        title: { type: [string, 'null'], maxLength: 60 }
        brotli: { type: [string, 'null'], contentEncoding: base64, description: 'The Markdown in UTF-8, compressed with Brotli.' }
        formerSlugs: { type: array, maxItems: 10, items: { type: string }, description: They lead to the page. }
        footerOnly: { type: boolean }

    Visits:
      description: Add the numbers to those of the day.
      type: object
      required: [day, products, searches]
      properties:
        day: { $ref: '#/components/schemas/Day' }
        products:
          type: array
          items:
            type: object
            required: [id, views, clicks]
            properties:
              id: { $ref: '#/components/schemas/ProductId' }
              views: { type: integer, minimum: 0 }
              clicks: { type: integer, minimum: 0 }
        searches:
          type: array
          items:
            type: object
            required: [text, found, searches]
            properties:
              text: { type: [string, 'null'], maxLength: 100, description: Null for "other". }
              found: { type: boolean }
              searches: { type: integer, minimum: 1 }
              similar: { type: integer, minimum: 0, description: The number of these searches that showed only similar products. }

    Arrivals:
      description: Add the numbers to those of the day.
      type: object
      required: [day, sources]
      properties:
        day: { $ref: '#/components/schemas/Day' }
        sources:
          type: array
          items:
            type: object
            required: [source, arrivals]
            properties:
              source: { type: [string, 'null'], maxLength: 253, description: 'A host name, "" for none, or null for "other".' }
              arrivals: { type: integer, minimum: 1 }
        campaigns:
          description: These arrivals are also reported as sources, so don't add the two lists together.
          type: array
          items:
            type: object
            required: [campaign, arrivals]
            properties:
              campaign: { type: [string, 'null'], maxLength: 100, description: Null for "other". }
              arrivals: { type: integer, minimum: 1 }

    Day:
      description: A day in the shop's time zone.
      type: string
      format: date
