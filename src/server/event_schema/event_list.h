#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "server/event_schema/public_event.h"

namespace chepiao::event_stream {

// Builder of one row's events: it numbers them and adds the CloudEvents envelope.
//
// An event's index is its place in this list, and consumers rely on it to drop repeats. So the
// events that a released journal event gives must never change in number or order.
class event_list {
 public:
  explicit event_list(journal::row const& row) : row_{row}, time_{row.at} {}

  // The time of the events that follow.
  void set_time(instant at) { time_ = at; }

  // `type` is like "reserved". The first three also add the id to `data`.
  void add(order_id, std::string_view type, boost::json::object data);
  void add(departure_id, std::string_view type, boost::json::object data);
  void add(payment_id, std::string_view type, boost::json::object data);
  void add_operation(std::string_view kind,
                     std::string key,
                     std::string_view type,
                     boost::json::object data);

  std::vector<public_event> take() && { return std::move(events_); }

 private:
  void append(topic,
              std::string_view kind,
              std::string key,
              std::string_view type,
              boost::json::object data);

  journal::row const& row_;
  instant time_;
  std::vector<public_event> events_;
};

}  // namespace chepiao::event_stream
