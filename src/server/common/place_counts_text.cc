#include "server/common/place_counts_text.h"

#include "platform/text/json_text.h"

namespace chepiao::api {

void append_places(std::string& out,
                   place_counts const& places,
                   service const& run,
                   class_seats const& of,
                   stop_index from,
                   stop_index to) {
  out += "\"available\":";
  append_number(out, places.available(run, of, from, to));
  if (places.lets_stand(of)) {
    out += ",\"standing\":";
    append_number(out, places.standing(of, from, to));
  }
  if (auto const parts = places.relay_parts(run, of, from, to); parts > 1) {
    out += ",\"relay\":";
    append_number(out, parts);
  }
}

}  // namespace chepiao::api
