#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "platform/text/json_text.h"
#include "sales/command/command.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/answers.h"
#include "server/v1/told_order.h"

// What new orders of every kind have in common: people, and an order as the answer.

namespace chepiao::api::v1 {

inline std::vector<passenger_ref> party_of(std::vector<known_traveller> const& known,
                                           std::vector<traveller> const& travellers) {
  auto party = std::vector<passenger_ref>{};
  party.reserve(known.size());
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    party.push_back({.passenger = known[i].passenger,
                     .document = known[i].document_key,
                     .type = travellers[i].type});
  }
  return party;
}

constexpr auto kPassengerTextSize = std::size_t{36};

// Passengers stand in the digest by their ids, so that the journal learns nothing about people.
inline void append_digest_line(std::string& text, passenger_ref const& who) {
  text += '\n';
  append_hex(text, std::to_underlying(who.passenger));
  text += ' ';
  append_hex(text, std::to_underlying(who.document));
  text += ' ';
  append_number(text, std::to_underlying(who.type));
  text += who.on_lap ? " lap" : "";
}

inline std::string meaning_of(std::vector<passenger_ref> const& party) {
  auto text = std::string{};
  text.reserve(party.size() * kPassengerTextSize);
  for (auto const& who : party) {
    append_digest_line(text, who);
  }
  return text;
}

// 201 with the order and where it is.
inline void tell_new(order_teller const& orders,
                     pipeline const& sales,
                     std::unique_ptr<http::responder> reply,
                     result<chepiao::reply> made) {
  if (!made) {
    return reply->respond(refused(made.error()));
  }
  auto const how = how_told(201, *made, sales);
  auto const id = made->order.order;
  orders.tell(std::move(reply), std::move(made->order), [how, id](std::string body) {
    auto answer = told_order(how, std::move(body));
    append_text(answer.headers.emplace_back("Location", "/api/v1/orders/").second, id);
    return answer;
  });
}

}  // namespace chepiao::api::v1
