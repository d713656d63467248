#include "server/event_schema/event_list.h"

#include <span>
#include <utility>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "platform/text/hex.h"

namespace chepiao::event_stream {

void event_list::add(order_id order, std::string_view type, boost::json::object data) {
  data["order_id"] = to_text(order);
  append(topic::orders, "order", to_text(order), type, std::move(data));
}

void event_list::add(departure_id departure, std::string_view type, boost::json::object data) {
  data["departure_id"] = to_text(departure);
  append(topic::departures, "departure", to_text(departure), type, std::move(data));
}

void event_list::add(payment_id payment, std::string_view type, boost::json::object data) {
  data["payment_id"] = to_text(payment);
  append(topic::payments, "payment", to_text(payment), type, std::move(data));
}

void event_list::add_operation(std::string_view kind,
                               std::string key,
                               std::string_view type,
                               boost::json::object data) {
  append(topic::operations, kind, std::move(key), type, std::move(data));
}

// A restored journal uses its lost positions again. The row's hash keeps ids unique then, and its
// time keeps `sequence` rising. `seq` is a string because CloudEvents integers have 32 bits.
void event_list::append(topic about,
                        std::string_view kind,
                        std::string key,
                        std::string_view type,
                        boost::json::object data) {
  auto const index = events_.size();
  auto envelope = boost::json::object{
      {"specversion", "1.0"},
      {"id", fmt::format("{}-{}-{}-{}", row_.book, row_.seq, index,
                         to_hex(std::span{row_.hash}.first<4>()))},
      {"source", fmt::format("/chepiao/books/{}", row_.book)},
      {"type", fmt::format("chepiao.{}.{}.v1", kind, type)},
      {"subject", key},
      {"time", to_rfc3339_utc(time_)},
      {"datacontenttype", "application/json"},
      {"book", row_.book},
      {"seq", std::to_string(row_.seq)},
      {"index", index},
      {"sequence",
       fmt::format("{:013}-{:016}-{:07}", row_.at.time_since_epoch().count(), row_.seq, index)}};
  envelope["data"] = std::move(data);
  events_.push_back(
      {.about = about, .key = std::move(key), .json = boost::json::serialize(envelope)});
}

}  // namespace chepiao::event_stream
