#pragma once

#include <optional>
#include <utility>
#include <variant>

#include "sales/pipeline/pipeline.h"
#include "sales/pipeline/replica.h"

namespace chepiao::api::v1 {

// Where searches read free counts and seat maps: the leader's pipeline or a follower's replica. It
// refers to either, and is cheap to copy.
class seat_source {
 public:
  // NOLINTBEGIN(google-explicit-constructor): it stands in for a reference
  seat_source(pipeline& from) : seats_{&from.seats()}, engine_{&from} {}
  seat_source(replica& from) : seats_{&from.seats()}, engine_{&from} {}
  // NOLINTEND(google-explicit-constructor)

  availability const& seats() const { return *seats_; }

  void seat_map(departure_id departure,
                place_class_id place_class,
                stop_index from,
                stop_index to,
                pipeline::on_seats done,
                std::optional<station_pair> stations) const {
    std::visit(
        [&](auto* each) {
          each->seat_map(departure, place_class, from, to, std::move(done), stations);
        },
        engine_);
  }

 private:
  availability const* seats_;
  std::variant<pipeline*, replica*> engine_;
};

}  // namespace chepiao::api::v1
