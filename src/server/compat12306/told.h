#pragma once

#include <memory>
#include <string>
#include <string_view>

#include <boost/json/value.hpp>

#include "platform/base/refusal.h"
#include "platform/http_server/server.h"

// The answers of the 12306 wire. Which scalar is text and which is a number is part of it: clients
// compare without converting.

namespace chepiao::api::wire12306 {

// Of /otn: {"status":true,...,"data":...}.
http::response told(boost::json::value data);
// The same with status false: clients show the message.
http::response failed(std::string_view message, boost::json::value data = nullptr);
// A failed search for trains. It has an empty result, which some clients read before the status.
http::response failed_search(std::string_view message);
// Of /passport: an object without an envelope.
http::response flat(boost::json::object);
http::response html(std::string);

// What this wire calls a refusal of the API, by its stable code; else the API's own words.
std::string message_of(std::string_view code, std::string_view otherwise);
std::string message_of(refusal_id);

// For this path and what is below it, over TLS and for this site only, since a cookie is all that
// says who asks.
void set_cookie(http::response&,
                std::string_view name,
                std::string_view value,
                std::string_view path);

// What somebody who comes without them is given: cookies that mean nothing here, but some clients
// give up where a page sets none, and others look for these.
struct first_visit {
  std::string number;  // empty: they have them all
  bool needs_passport = false;
  bool needs_otn = false;
  bool needs_route = false;
};

// Answers through `to`; problem details go out in the words of this wire, with status 200, since
// clients take anything else for a broken host. Only the first answer counts.
std::unique_ptr<http::responder> in_wire_words(std::unique_ptr<http::responder> to,
                                               std::string_view path,
                                               first_visit);

}  // namespace chepiao::api::wire12306
