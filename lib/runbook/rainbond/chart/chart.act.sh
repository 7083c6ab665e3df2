#!/bin/bash
# Downloads and checks the chart, and records its origin. The caller defines `pull_chart`, `chart_is`, `host_proxies` and those of chart-errors.sh.
# shellcheck disable=SC2154 # pull_chart sets `said`
: "${chart_folder?where charts are stored}"
: "${chart_file?the path of this chart}"
: "${chart_origin?a digest of repository, name and version}"
: "${chart_stamp?the file that records the origin}"
: "${chart_title?for the log}"

host_proxies
work=$chart_folder/new
rm -rf -- "$work"
mkdir -p "$work/new" "$work/cache" /var/lib/slipway/stamps
chmod 0700 "$chart_folder"
echo "Downloading chart $chart_title"
pull_chart
chart=$(find "$work/new" -type f -name '*.tgz' -print -quit)
[ -n "$chart" ] || fail "$said"
wrong=$(chart_is "$chart") || complain other "$wrong"
sum=$(sha256sum < "$chart" | cut -c1-64)
mv -f -- "$chart" "$chart_file"
rm -rf -- "$work"
echo "$chart_origin $sum" > "$chart_stamp"
echo "$chart_file, sha256 $sum"
