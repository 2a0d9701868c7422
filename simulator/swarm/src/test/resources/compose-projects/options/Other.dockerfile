FROM alpine AS first
ENV STAGE=1
FROM first
ENV STAGE=2
